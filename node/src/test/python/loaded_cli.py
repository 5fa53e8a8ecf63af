"""The AWS CLI, loaded once: each command runs in a fork of its own, which saves most of a second of processor time."""

import gc
import os
import signal
import subprocess
import sys
import tempfile
import traceback

from awscli import clidriver

TIMEOUT_SECONDS = 120
CLI = clidriver.create_clidriver()


def _load_models():
    """Otherwise each fork would parse these megabytes of JSON again."""
    session = CLI.session
    session.get_available_services()
    loader = session.get_component("data_loader")
    loader.load_data_with_path("endpoints")
    for service in ("s3", "kms"):
        for model in ("service-2", "endpoint-rule-set-1", "paginators-1"):
            loader.load_service_model(service, model)
    loader.list_available_services("waiters-2")
    # A fork's collector would copy every page of them.
    gc.freeze()


_load_models()


def _run_and_exit(arguments, out, err):
    status = 255
    try:
        os.dup2(out.fileno(), 1)
        os.dup2(err.fileno(), 2)
        status = CLI.main(arguments)
    except SystemExit as ended:
        status = ended.code or 0
    except BaseException:  # whatever it is, the fork must not return into the caller's tests
        traceback.print_exc()
    finally:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(status)


def run(arguments):
    """What subprocess.run(["aws", ...]) returns, with output as text."""
    with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
        child = os.fork()
        if child == 0:
            signal.alarm(TIMEOUT_SECONDS)
            _run_and_exit(arguments, out, err)
        _, status = os.waitpid(child, 0)
        out.seek(0)
        err.seek(0)
        return subprocess.CompletedProcess(
            ["aws", *arguments], os.waitstatus_to_exitcode(status), out.read().decode(), err.read().decode())
