"""slow_relay.py PORT TARGET_PORT BYTES_PER_SECOND: relays TCP connections on loopback as a slow link that stalls now and then."""

import contextlib
import socket
import sys
import threading
import time

# This is a prime, so that pieces end in the middle of TLS records and HTTP chunks.
PIECE_BYTES = 24_007
FIRST_STALL_BYTES = 100_000
BYTES_BETWEEN_STALLS = 8 << 20
STALL_SECONDS = 1.0


def narrow_socket() -> socket.socket:
    """With the large segments and buffers of loopback, the kernel would take megabytes at once, and no sender would have to wait."""
    narrow = socket.socket()
    narrow.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 32 << 10)
    narrow.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1460)
    narrow.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return narrow


def forward(source: socket.socket, sink: socket.socket, rate: int) -> None:
    """Copies one direction until it ends or breaks. The other direction stays open, because a response may still be on its way."""
    until_stall = FIRST_STALL_BYTES
    with contextlib.suppress(OSError):
        while piece := source.recv(min(PIECE_BYTES, rate)):
            time.sleep(len(piece) / rate)
            until_stall -= len(piece)
            if until_stall <= 0:
                until_stall = BYTES_BETWEEN_STALLS
                time.sleep(STALL_SECONDS)
            sink.sendall(piece)
    with contextlib.suppress(OSError):
        sink.shutdown(socket.SHUT_WR)


def relay(client: socket.socket, target_port: int, rate: int) -> None:
    with client, narrow_socket() as server, contextlib.suppress(ConnectionRefusedError):
        server.connect(("127.0.0.1", target_port))
        upload = threading.Thread(target=forward, args=(client, server, rate), daemon=True)
        upload.start()
        forward(server, client, rate)
        upload.join()


def serve(port: int, target_port: int, rate: int) -> None:
    with narrow_socket() as listener:
        listener.bind(("127.0.0.1", port))
        listener.listen()
        while True:
            threading.Thread(target=relay, args=(listener.accept()[0], target_port, rate), daemon=True).start()


if __name__ == "__main__":
    serve(*map(int, sys.argv[1:]))
