package coffer.http.auth.sigv4;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A signed body. A fuzzer cannot guess signatures, so the input has the data of the chunks, each
 * ended by {@code |}, and then edits of the body that is signed from them. Without an edit the body
 * must be accepted. With edits it must be refused, or still have its data and all that was signed.
 */
public final class SignedChunksTarget implements FuzzTarget {
  private static final byte[] KEY = new byte[32];
  private static final String SEED = "0".repeat(64);
  private static final String DATE = "20260101T000000Z";
  private static final String SCOPE = "20260101/us-east-1/s3/aws4_request";
  private static final String CHECKSUM = "y/Q5Jg==";
  private static final int CHUNKS_MAX = 16;
  private static final int EDITS_MAX = 16;
  private static final int EDIT_BYTES = 6;

  @Override
  public boolean accepts(byte[] input) {
    var text = new String(input, StandardCharsets.ISO_8859_1);
    var fields = List.of(text.split("\\|", CHUNKS_MAX + 1));
    var chunks = fields.subList(0, fields.size() - 1);
    var data = String.join("", chunks);
    boolean trailer = AwsChunkedTarget.hasTrailer(data.length());
    var signed = new ArrayList<String>();
    var body = encoded(chunks, trailer, signed);
    var edited = edited(body, text, ByteBuffer.wrap(bytes(fields.getLast())));

    var signing = new PayloadSigning.SignedChunks(KEY, SEED, DATE, SCOPE, trailer);
    var decoded = AwsChunkedTarget.decoded(bytes(edited), data.length(), Optional.of(signing));
    if (decoded.isPresent() || edited.equals(body)) {
      assertEquals(data, decoded.orElseThrow().decodeString(StandardCharsets.ISO_8859_1));
      assertTrue(signed.stream().allMatch(edited::contains), "a signed part is missing");
    }
    return decoded.isPresent();
  }

  /**
   * @param signed receives the signatures and the checksum
   */
  private static String encoded(List<String> chunks, boolean trailer, List<String> signed) {
    var body = new StringBuilder();
    for (var chunk : chunks) {
      if (!chunk.isEmpty()) {
        body.append(sizeLine(chunk, signed)).append(chunk).append("\r\n");
      }
    }
    body.append(sizeLine("", signed));
    if (trailer) {
      var line = AwsChunkedTarget.TRAILER + ":" + CHECKSUM;
      var signature = sign("TRAILER", Crypto.sha256Hex(line + "\n"), signed);
      body.append(line + "\r\nx-amz-trailer-signature:" + signature + "\r\n");
      signed.add(CHECKSUM);
    }
    return body + "\r\n";
  }

  private static String sizeLine(String chunk, List<String> signed) {
    var hashes = Crypto.sha256Hex("") + "\n" + Crypto.sha256Hex(bytes(chunk));
    return "%x;chunk-signature=%s\r\n".formatted(chunk.length(), sign("PAYLOAD", hashes, signed));
  }

  private static String sign(String kind, String hashes, List<String> signed) {
    var previous = signed.isEmpty() ? SEED : signed.getLast();
    var lines = String.join("\n", "AWS4-HMAC-SHA256-" + kind, DATE, SCOPE, previous, hashes);
    signed.add(Crypto.hmacHex(KEY, lines));
    return signed.getLast();
  }

  /**
   * Each edit replaces a range of the body with a range of the body or the input, and so can drop,
   * repeat or move chunks. A range has two bytes for its start and one for its length.
   */
  private static String edited(String body, String input, ByteBuffer edits) {
    var source = body + input;
    var edited = new StringBuilder(body);
    for (int count = 0; count < EDITS_MAX && edits.remaining() >= EDIT_BYTES; count++) {
      int at = edits.getChar() % (edited.length() + 1);
      int end = at + Byte.toUnsignedInt(edits.get());
      int from = edits.getChar() % source.length();
      int to = Math.min(from + Byte.toUnsignedInt(edits.get()), source.length());
      edited.replace(at, end, source.substring(from, to));
    }
    return edited.toString();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
