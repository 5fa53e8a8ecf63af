"""The steps of sessions in Python."""

import os
import secrets
import sys
from collections.abc import Callable
from pathlib import Path

# A client may have AWS's host names built in, so it runs where nothing can be reached, unless check-clients accepts it for --endpoint.
ISOLATED = len(Path("/proc/net/route").read_text().splitlines()) <= 1
if "STEPS" not in os.environ or not (ISOLATED or os.environ["TRANSPORT"] == "endpoint"):
    sys.exit("sessions run only in the network of check-clients")

PROXIED = "COFFER_LAB_URL" in os.environ
SCHEME = "https" if PROXIED else os.environ["AWS_ENDPOINT_URL"].partition(":")[0]
# TLS libraries reject a certificate for *.localhost.
DOMAIN = "localhost" if SCHEME == "http" else "s3.localhost"
LAB_BUCKET = "lab--zone1-az1--x-s3"
ZONAL_HOST = f"{LAB_BUCKET}.s3express-zone1-az1.us-east-1.amazonaws.com"


def unique_bucket() -> str:
    """Returns a name that no bucket has, even in a store that others use."""
    return f"check-clients-{secrets.token_hex(8)}"


def step(name: str, run: Callable[[], object], expected: object = True) -> None:
    """Passes if run returns the expected value."""
    name += " (proxy)" if PROXIED else ""
    try:
        found = run()
        outcome = f"pass {name}" if found == expected else f"FAIL {name}: got {found!r:.200}"
    except Exception as failure:
        outcome = f"FAIL {name}: {failure!r}"
    print(outcome, flush=True)


def refused(name: str, run: Callable[[], object], text: str) -> None:
    """Passes if run fails with an error that has the text."""

    def error() -> str:
        try:
            run()
        except Exception as failure:
            return text if text in repr(failure) else repr(failure)
        return "no error"

    step(name, error, text)
