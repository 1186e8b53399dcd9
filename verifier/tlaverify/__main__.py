"""``python -m tlaverify`` is ``verify``."""

from tlaverify.frontends.cli.start import main

if __name__ == "__main__":
    main()
