# An image with `verify` and the solvers that it was tested with:
#   podman build -t tlaverify .
#   podman run --rm -v "$PWD:/work" tlaverify all --no-cache
FROM docker.io/library/python:3.15-slim
WORKDIR /src
COPY . .
RUN pip install --no-cache-dir --require-hashes -r requirements/locked.txt
RUN pip install --no-cache-dir -r requirements/build.txt
RUN pip install --no-cache-dir --no-deps --no-build-isolation .
WORKDIR /work
USER 1000
ENTRYPOINT ["verify"]
