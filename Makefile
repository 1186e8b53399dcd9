# Each target sets up .venv if necessary.  `make help` lists them, and `python -m bench` the longer runs.

ifeq ($(OS),Windows_NT)
BIN := .venv/Scripts
CANDIDATES := python py python3
else
BIN := .venv/bin
CANDIDATES := python3.15 python3 python
endif

# The first Python that is new enough and can create environments (asked once, and only when a target needs it).
PYTHON ?= $(eval PYTHON := $(shell for p in $(CANDIDATES); do \
	if $$p -c 'import ensurepip, sys, venv; sys.exit(sys.version_info < (3, 15))' >/dev/null 2>&1; then echo $$p; break; fi; \
	done))$(or $(PYTHON),$(error found no Python 3.15 or newer with venv (uv python install 3.15 gets one); name one with PYTHON=...))

# Tests start the program a thousand times, and uv compiles nothing in advance.
unexport PYTHONDONTWRITEBYTECODE

LOCK := requirements/build.txt requirements/runtime.txt pyproject.toml tools/bootstrap.py
PYTEST_ARGS ?= -q -n logical --dist worksteal
SPECS ?=

# All stamps install into one environment.
.NOTPARALLEL:
.DEFAULT_GOAL := help
.PHONY: help verify test test-slow lint docs bench corpus find-again lock release-check clean

help:
	@echo 'make verify                 prove the systems in specs/'
	@echo 'make test                   run the quick tests'
	@echo 'make test-slow              run the other tests; .ci/run runs both'
	@echo 'make lint                   ruff, mypy --strict, import-linter'
	@echo 'make docs                   build the documentation site in build/docs; fail on a broken link'
	@echo 'make bench                  speed and memory, as ratios; python -m bench lists all benchmarks'
	@echo 'make corpus CORPUS=DIR      read every module with proofs below DIR'
	@echo 'make find-again CORPUS=DIR  take out each proof below DIR, one at a time, and look for it again'
	@echo 'make lock                   write requirements/locked.txt anew, with hashes'
	@echo 'make release-check          build the release, install it in clean environments, use it'

.venv/.runtime-stamp: $(LOCK)
	@$(PYTHON) tools/bootstrap.py runtime

.venv/.dev-stamp: $(LOCK) requirements/dev.txt tools/schemas.py
	@$(PYTHON) tools/bootstrap.py dev

.venv/.docs-stamp: $(LOCK) requirements/docs.txt
	@$(PYTHON) tools/bootstrap.py docs

verify: .venv/.runtime-stamp
	$(BIN)/verify all $(SPECS)

# It lists its slowest tests, so that one that needs the mark `slow` is noticed.
test: .venv/.dev-stamp
	$(BIN)/python -m pytest $(PYTEST_ARGS) --durations 10 -m "not slow"

# Each file stays in one process, so that its fixtures are made once, and its tests find each other's answers.
# After a crash the run stops: xdist would give the same test to each new process, and then hang.
test-slow: .venv/.dev-stamp
	$(BIN)/python -m pytest -q -n logical --dist loadfile --no-loadscope-reorder --max-worker-restart 0 \
		--durations 20 -m slow

lint: .venv/.dev-stamp
	$(BIN)/ruff check verifier encodings obligations tests tools bench docs
	$(BIN)/ruff format --check --quiet verifier encodings obligations tests tools bench docs
	$(BIN)/mypy
	$(BIN)/lint-imports
	$(BIN)/python tools/lint_kernel.py
	$(BIN)/python tools/lint_style.py

# Every page is read again: an incremental build would miss a link whose target has gone.
docs: .venv/.docs-stamp
	$(BIN)/python -m sphinx --quiet --fresh-env --fail-on-warning --conf-dir docs --doctree-dir build/doctrees . build/docs
	@echo 'wrote build/docs/index.html'

bench: .venv/.dev-stamp
	$(BIN)/python -m bench scaling $(BENCH_ARGS)
	$(BIN)/python -m bench exploration $(EXPLORATION_ARGS)
ifdef CHECKOUTS
	$(BIN)/python -m bench large_models $(CHECKOUTS) $(LARGE_MODELS_ARGS)
	$(BIN)/python -m bench large_models $(CHECKOUTS) --two-jobs --runs 3
else
	@echo 'skipped large_models: set CHECKOUTS to the folder with the repositories of bench/large_models.toml'
endif

corpus: .venv/.runtime-stamp
	@test -n "$(CORPUS)" || { echo 'usage: make corpus CORPUS=DIR [CORPUS_ARGS=...]'; exit 2; }
	$(BIN)/python -m bench corpus $(CORPUS_ARGS) "$(CORPUS)"

find-again: .venv/.runtime-stamp
	@test -n "$(CORPUS)" || { echo 'usage: make find-again CORPUS=DIR [CORPUS_ARGS=...]'; exit 2; }
	$(BIN)/python -m bench find_again $(CORPUS_ARGS) "$(CORPUS)"

# The same versions as in runtime.txt, for every platform, with the hashes that pip checks.
lock: .venv/.dev-stamp
	(echo '# runtime.txt with the hashes of all files that may be installed: `make lock` writes it.'; \
	$(BIN)/uv --quiet pip compile --universal --python-version 3.15 --generate-hashes --no-header --no-annotate \
	requirements/runtime.txt) >requirements/locked.new && mv requirements/locked.new requirements/locked.txt

release-check: .venv/.dev-stamp docs
	$(BIN)/python tools/release_check.py

clean:
	rm -rf .venv build .tlaverify/answers .mypy_cache .ruff_cache .pytest_cache .hypothesis .import_linter_cache
