package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of message boundaries and of the amount of data passed to the parser at once. */
final class RequestFramingTest {
  private static final int HEAD_BYTES_MAX = 200;
  private static final int STOPS_MAX = 4;
  private static final int WAITED_MAX = 900;
  private static final String HEAD = "GET / HTTP/1.1\r\nHost: h\r\n";

  private final RequestFraming framing =
      new RequestFraming(HEAD_BYTES_MAX, STOPS_MAX, length -> length <= WAITED_MAX);

  private int scan(String text) {
    return framing.scan(text.getBytes(StandardCharsets.ISO_8859_1), 0);
  }

  private void followWhole(String text) {
    assertEquals(text.length(), scan(text));
    assertFalse(framing.headTooLong());
  }

  /** The parser would take the rest for the next request, or a part of the head for all of it. */
  @Test
  void longHeadIsNeverCutAtTheEndOfALine() {
    var head = "GET / HTTP/1.1\r\nA: b\r\nC: d\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    for (int limit = 1; limit <= head.length; limit++) {
      var framing = new RequestFraming(limit, 16, length -> false);
      int passed = framing.scan(head, 0);
      assertEquals(limit < head.length - 4, framing.headTooLong());
      assertEquals(framing.headTooLong(), head[passed - 1] >= ' ');
    }
  }

  @Test
  void longBodyIsPassedSeparately() {
    var head = "PUT / HTTP/1.1\r\nContent-Length: 20000\r\n\r\n";
    assertEquals(head.length(), scan(head + "b".repeat(10_000)));
    assertEquals(10_000, scan("b".repeat(10_000)));
    assertEquals(head.length() + 100, scan(head + "b".repeat(100)));
  }

  @Test
  void shortBodyIsBuffered() {
    var head = "PUT / HTTP/1.1\r\nContent-Length: 900\r\n\r\n";
    followWhole(head + "b".repeat(100));
    assertEquals(800, framing.missingBodyBytes());
    assertEquals(100, framing.joinedBodyBytes());
    assertEquals(300, framing.skip(300));
    assertEquals(500, framing.missingBodyBytes());
    assertEquals(500, framing.skip(600));
    assertEquals(0, framing.missingBodyBytes());
    assertEquals(head.length() + 900, scan(head + "b".repeat(900) + HEAD));
    assertEquals(0, framing.missingBodyBytes());
    assertEquals(900, framing.joinedBodyBytes());
    followWhole(HEAD);
    assertEquals(0, framing.joinedBodyBytes());
  }

  @Test
  void earlierRequestsDoNotWaitForLaterBody() {
    var request = HEAD + "\r\n";
    var head = "PUT / HTTP/1.1\r\nContent-Length: 900\r\n\r\n";
    var bytes = (request + head + "b".repeat(100)).getBytes(StandardCharsets.ISO_8859_1);
    assertEquals(request.length(), framing.scan(bytes, 0));
    assertEquals(head.length() + 100, framing.scan(bytes, request.length()));
    assertEquals(800, framing.missingBodyBytes());
    assertEquals(800, scan("b".repeat(800) + request));
    assertEquals(0, framing.missingBodyBytes());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 901",
        "Content-Length: 100\r\nExpect: 100-continue",
        "Content-Length: 100\r\nContent-Length: 101",
        "expect: 100-continue\r\nContent-Length: 100",
        "Transfer-Encoding: chunked\r\nContent-Length: 100",
      })
  void unbufferableBodiesAreNotBuffered(String headers) {
    followWhole("PUT / HTTP/1.1\r\n" + headers + "\r\n\r\n");
    assertEquals(0, framing.missingBodyBytes());
  }

  @Test
  void pipelinedRequestsAreLimitedPerPass() {
    var request = HEAD + "\r\n";
    assertEquals(STOPS_MAX * request.length(), scan(request.repeat(100)));
    assertFalse(framing.isInHead());
  }

  @Test
  void emptyLinesCountAsRequests() {
    assertEquals(STOPS_MAX * 2, scan("\r\n".repeat(100)));
  }

  @Test
  void totalHeadSizeIsLimited() {
    followWhole(HEAD);
    for (int header = 0; header < 20 && !framing.headTooLong(); header++) {
      scan("X-Header: value\r\n");
    }
    assertTrue(framing.headTooLong());
  }

  @Test
  void unterminatedLineIsLimited() {
    assertEquals(HEAD_BYTES_MAX + 1, scan("G".repeat(1000)));
    assertTrue(framing.headTooLong());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 1000",
        "content-length:1000",
        "CONTENT-LENGTH:  1000 ",
      })
  void bodyDataIsNotCountedAsHead(String header) {
    followWhole("PUT / HTTP/1.1\r\n" + header + "\r\n\r\n");
    followWhole("\r\n\r\n" + "b".repeat(500));
    followWhole("b".repeat(496) + HEAD);
    assertTrue(framing.isInHead());
    followWhole("\r\n");
    assertFalse(framing.isInHead());
  }

  @Test
  void scanStopsBeforeAChunkedBody() {
    var head = "PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n";
    assertEquals(head.length(), scan(head + "0\r\n\r\n"));
    assertTrue(framing.isInChunkedBody());
    framing.endChunkedBody();
    followWhole(HEAD);
    assertTrue(framing.isInHead());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length : 1000",
        " Content-Length: 1000",
        "X-Content-Length: 1000",
      })
  void otherHeadersDoNotHideHead(String header) {
    followWhole("PUT / HTTP/1.1\r\n" + header + "\r\n\r\n");
    scan("b".repeat(300));
    assertTrue(framing.headTooLong());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length:",
        "Content-Length:  \t",
        "Content-Length: -1000",
        "Content-Length: +1000",
        "Content-Length: 10 00",
        "Content-Length: 0x1000",
        "Content-Length: 5, 5",
        "Content-Length: 18446744073709551621",
        "Content-Length: 5                                                          6",
        "Transfer-Encoding:",
        "Transfer-Encoding: identity",
        "Transfer-Encoding: \"chunked\"",
        "Transfer-Encoding: chunked;a=b",
        "Transfer-Encoding: gzip, chunked",
      })
  void scanStopsAfterInvalidLength(String header) {
    var head = "PUT / HTTP/1.1\r\n" + header + "\r\n";
    assertEquals(head.length(), scan(head + "\r\n" + HEAD + "\r\n"));
    assertTrue(framing.isLengthInvalid());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 0",
        "content-length:005",
        "Content-Length:\t999999999999999999 ",
        "Transfer-Encoding: Chunked",
      })
  void validLengthsArePassed(String header) {
    followWhole("PUT / HTTP/1.1\r\n" + header + "\r\n\r\n");
    assertFalse(framing.isLengthInvalid());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 100})
  void escapesAreIndependentOfPacketSizes(int size) {
    var bytes =
        "GET /é HTTP/1.1\r\nUpgrade: é:\r\nUpgrades: é\n\r\n".getBytes(StandardCharsets.ISO_8859_1);
    var passed = new StringBuilder();
    for (int at = 0; at < bytes.length; at += size) {
      var read = Arrays.copyOfRange(bytes, at, Math.min(at + size, bytes.length));
      int length = framing.scan(read, 0);
      passed.append(
          framing.escapes().copy(read, 0, length).decodeString(StandardCharsets.ISO_8859_1));
    }
    assertEquals(
        "GET /%E9 HTTP/1.1\r\nUpgrade-suffix: é:   \r\nUpgrades: é   \n\r\n",
        passed.toString().replaceAll("[0-9a-f]{16}", "suffix"));
  }

  @Test
  void resultIsIndependentOfPacketSizes() {
    var text = "PUT / HTTP/1.1\r\nContent-Length: 3\r\n\r\nabc" + HEAD;
    for (int at = 0; at < text.length(); at++) {
      followWhole(text.substring(at, at + 1));
    }
    assertTrue(framing.isInHead());
    followWhole("\r\n");
    assertFalse(framing.isInHead());
  }
}
