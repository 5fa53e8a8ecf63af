package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the chunks that the parser gets in place of the client's. */
final class ChunkedBodyTest {
  private final ChunkedBody body = new ChunkedBody();

  private String decode(String read) {
    return body.decode(read.getBytes(StandardCharsets.ISO_8859_1), 0).encoded().utf8String();
  }

  @Test
  void chunkOfFiveGibibytesIsPassedOnAsItArrives() {
    assertEquals("3\r\nabc\r\n", decode("140000000\r\nabc"));
    assertEquals("2\r\n\r\n\r\n", decode("\r\n"));
    assertEquals((5L << 30) - 5, body.chunkBytesLeft());
  }

  @Test
  void smallChunksOfOneReadBecomeOne() {
    assertEquals("100\r\n" + "x".repeat(256) + "\r\n", decode("1\r\nx\r\n".repeat(256)));
  }

  @Test
  void nextRequestIsNotConsumed() {
    assertEquals(
        5, body.decode("..0\r\n\r\nGET /".getBytes(StandardCharsets.US_ASCII), 2).consumed());
    assertTrue(body.isComplete());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2\r\nab\r\n0\r\n\r\n",
        "00000000000000000002 ;a=\"b\"\r\nab\r\n00;c\r\nd: e\r\nf: g\r\n\r\n"
      })
  void bodyMayArriveByteByByte(String wire) {
    var encoded = new StringBuilder();
    wire.chars().forEach(next -> encoded.append(decode(Character.toString(next))));
    assertEquals("1\r\na\r\n1\r\nb\r\n0\r\n\r\n", encoded.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\r\n",
        "1\na\r\n",
        "1;a\na\r\n",
        "1\r\na\n",
        "0\n\r\n",
        "0\r\n\n",
        "0\r\na: b\n",
        "0\r\na: b\rc\r\n",
        "-1\r\n",
        "0x1\r\n",
        "1 0\r\n",
        "1;a\rb\r\n",
        "10000000000000000\r\n",
        "1\r\nab\r\n",
        "0\r\nGET / HTTP/1.1\r\n"
      })
  void brokenCodingNeverEndsTheBody(String wire) {
    assertTrue(decode(wire + "0\r\n\r\n").endsWith("invalid\r\n"));
    assertTrue(body.isInvalid());
  }

  @Test
  void extensionsAreLimited() {
    decode("1;" + "a".repeat(ChunkedBody.FRAMING_BYTES_MAX));
    assertTrue(body.isInvalid());
  }

  @Test
  void trailersAreLimited() {
    decode("0\r\n" + "a: b\r\n".repeat(ChunkedBody.FRAMING_BYTES_MAX / 4));
    assertTrue(body.isInvalid());
  }
}
