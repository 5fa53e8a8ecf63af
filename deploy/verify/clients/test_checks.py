"""Tests that check-clients fails where it must, and that its relay is slow. They need no node and no client."""

import os
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from pathlib import Path

import slow_relay

CLIENTS = Path(__file__).resolve().parent
# No session here connects to it.
ENDPOINT = ("--endpoint", "http://store.invalid")


class CheckClientsTest(unittest.TestCase):
    def check(self, session, *options, install="true"):
        """Runs a copy of check-clients whose client boto3 consists of these shell commands."""
        deploy = Path(self.enterContext(tempfile.TemporaryDirectory()), "deploy")
        for folder in ("bin", "verify/clients"):
            shutil.copytree(CLIENTS.parents[1] / folder, deploy / folder)
        (deploy / "verify/clients/boto3/install").write_text(f"#!/bin/sh\n{install}")
        (deploy / "verify/clients/boto3/session").write_text(f'#!/usr/bin/env bash\n. "$STEPS"\n{session}')
        environment = os.environ | {"AWS_ACCESS_KEY_ID": "a", "AWS_SECRET_ACCESS_KEY": "b", "PYTHONPATH": str(CLIENTS)}
        command = [deploy / "bin/check-clients", *ENDPOINT, "--sizes", "1KiB,1025", "boto3", *options]
        return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120)

    def assert_fails(self, result, text):
        self.assertEqual(1, result.returncode, result)
        self.assertIn(text, result.stderr)

    def test_a_session_passes_only_with_a_step_and_a_clean_end(self):
        self.assertEqual(0, self.check("step one true").returncode)
        self.assert_fails(self.check("step one true; step two false"), "failed: two")
        self.assert_fails(self.check("step one true; exit 3"), "ended early")
        self.assert_fails(self.check("true"), "ended early")
        self.assert_fails(self.check("step one true", install="false"), "not installed")

    def test_shell_steps_notice_a_lost_byte(self):
        result = self.check("""
            upload_folder() { mkdir -p store/sizes/stream && cp -r "$1" "store/$2"; }
            upload_stream() { head -c 1024 > "store/$1"; }
            download_folder() { cp -r "store/$1" "$2"; }
            round_trips""")
        self.assert_fails(result, "failed: from a stream, 1025 bytes")
        self.assertRegex(result.stdout, "boto3 +endpoint +6 +1 ")

    def test_python_steps_notice_a_lost_byte(self):
        program = "import samples; s = {}; samples.round_trips({'put': s.setdefault}, lambda key: [s[key].read_bytes()[:1024]])"
        result = self.check(f'"{sys.executable}" -c "{program}"')
        self.assert_fails(result, "failed: put, 1025 bytes: got '1024 bytes")
        self.assertRegex(result.stdout, "boto3 +endpoint +1 +1 ")

    def test_bad_arguments_are_refused(self):
        for options, text in {
            "--sizes 1GB": "expected a size",
            "--sizes": "needs a value",
            "--rate 1MiB": "needs the transport slow",
            "--transports http": "exclude each other",
            "--fast": "no option",
            "boto4": "no client",
            "lance": "needs a node of its own",
        }.items():
            with self.subTest(options):
                self.assert_fails(self.check("step one true", *options.split()), text)


class SlowRelayTest(unittest.TestCase):
    def test_all_bytes_arrive_late_and_a_response_follows_the_end_of_the_request(self):
        content = os.urandom(slow_relay.FIRST_STALL_BYTES)
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        client, accepted = socket.socketpair()
        threading.Thread(target=slow_relay.relay, args=(accepted, listener.getsockname()[1], 4 * len(content)), daemon=True).start()
        with client, listener.accept()[0] as server:
            for sender, receiver in ((client, server), (server, client)):
                began = time.monotonic()
                sender.sendall(content)
                sender.shutdown(socket.SHUT_WR)
                receiver.settimeout(60)
                with receiver.makefile("rb") as received:
                    self.assertEqual(content, received.read())
                self.assertGreater(time.monotonic() - began, 0.25 + slow_relay.STALL_SECONDS)


if __name__ == "__main__":
    unittest.main()
