"""Stand-ins for a source with many small objects and for a target that stores nothing."""

import asyncio
import re
import threading
from collections.abc import Callable

Answer = Callable[[bytes], tuple[int, bytes]]
PAGE = 1000
ENTRY = (
    "<Contents><Key>folder/{:012}</Key><LastModified>2020-01-01T00:00:00Z</LastModified><ETag>e</ETag><Size>16</Size></Contents>"
)


class Connection(asyncio.Protocol):
    def __init__(self, answer: Answer) -> None:
        self.answer = answer
        self.received = b""

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self.transport = transport

    def data_received(self, data: bytes) -> None:
        self.received += data
        head, complete, body = self.received.partition(b"\r\n\r\n")
        length = re.search(rb"Content-Length: (\d+)", head)
        if complete and len(body) >= (int(length[1]) if length else 0):
            self.received = b""
            status, content = self.answer(head.partition(b" HTTP/")[0])
            self.transport.write(b"HTTP/1.1 %d \r\nETag: e\r\nContent-Length: %d\r\n\r\n%s" % (status, len(content), content))


def serve(answer: Answer) -> int:
    """Returns the port; the server ends with this process."""
    loop = asyncio.new_event_loop()
    server = loop.run_until_complete(loop.create_server(lambda: Connection(answer), "127.0.0.1", 0))
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return int(server.sockets[0].getsockname()[1])


def source(count: int) -> Answer:
    def answer(request: bytes) -> tuple[int, bytes]:
        if b"?" not in request:
            return 200, bytes(16)
        if b"list-type" not in request:
            return 404, b""
        token = re.search(rb"continuation-token=(\d+)", request)
        first = int(token[1]) if token else 0
        end = min(first + PAGE, count)
        more = f"<IsTruncated>{end < count}</IsTruncated><NextContinuationToken>{end}</NextContinuationToken>"
        return 200, f"<ListBucketResult>{more}{''.join(map(ENTRY.format, range(first, end)))}</ListBucketResult>".encode()

    return answer


def target(request: bytes) -> tuple[int, bytes]:
    if request == b"POST /":
        return 200, b"<GetCallerIdentityResponse/>"
    if request.startswith(b"PUT"):
        return 200, b""
    if b"import" in request:
        return 200, b"<ListImportedVersionsResult><IsTruncated>false</IsTruncated></ListImportedVersionsResult>"
    return 404, b""
