"""The command `coffer` of this package."""

import os
import sys

from coffer_pytest.installation import launcher


def main() -> None:
    command = str(launcher())
    os.execv(command, [command, *sys.argv[1:]])


if __name__ == "__main__":
    main()
