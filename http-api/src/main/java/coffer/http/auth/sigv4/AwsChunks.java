package coffer.http.auth.sigv4;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.checksum.BodyDigests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A strict decoder of the aws-chunked encoding:
 *
 * <pre>
 * size-hex [;chunk-signature=64-hex] CRLF data CRLF ... 0 [;chunk-signature=...] CRLF
 * [name:value (CRLF | LF CRLF | LF)] [x-amz-trailer-signature:64-hex CRLF] CRLF
 * </pre>
 *
 * Clients differ in how they end the line of the checksum, and S3 accepts each way; see "Trailer
 * chunks" on the AWS page "Checking object integrity for data uploads". Data is passed on
 * immediately, even before the signature of its chunk has been verified. Callers must therefore not
 * act on a body before its end, where any invalid signature causes a failure. Fails with
 * InvalidRequest, IncompleteBody, SignatureDoesNotMatch or MalformedTrailerError. Not thread-safe.
 * See the AWS pages "Transferring Payload in Multiple Chunks" and "Including Trailing Headers".
 */
public final class AwsChunks {
  private static final int LINE_BYTES_MAX = 8 * 1024;
  private static final String SIGNATURE = ";chunk-signature=";
  private static final String TRAILER_SIGNATURE = "x-amz-trailer-signature";

  private enum State {
    SIZE,
    DATA,
    DATA_CR,
    DATA_LF,
    TRAILER,
    DONE
  }

  private final @Nullable ChunkSignatures signatures;
  private final boolean trailerAllowed;
  private final Optional<String> declaredTrailer;
  private final BodyDigests digests;
  private final byte[] line = new byte[LINE_BYTES_MAX];
  private final StringBuilder trailerLines = new StringBuilder();
  private State state = State.SIZE;
  private String chunkSignature = "";
  private long undecodedLength;
  private long left;
  private int lineLength;
  private boolean trailerSeen;
  private boolean trailerSigned;

  /** Whether the last line ended in a bare LF, so that a CRLF may still belong to it. */
  private boolean lineOpen;

  /**
   * @param signatures the verifier of chunk signatures; empty for unsigned chunks
   * @param decodedLength {@code x-amz-decoded-content-length} in bytes
   * @param trailerAllowed whether the payload type includes a trailer
   * @param declaredTrailer the only header allowed in the trailer
   * @param digests receives the checksum in the trailer
   */
  public AwsChunks(
      Optional<ChunkSignatures> signatures,
      long decodedLength,
      boolean trailerAllowed,
      Optional<String> declaredTrailer,
      BodyDigests digests) {
    this.signatures = signatures.orElse(null);
    this.undecodedLength = decodedLength;
    this.trailerAllowed = trailerAllowed;
    this.declaredTrailer = declaredTrailer;
    this.digests = digests;
  }

  /**
   * Decodes the next bytes. The result consists of slices of the array, which must not be modified
   * afterwards.
   */
  List<ByteString> decode(byte[] bytes) {
    var decoded = new ArrayList<ByteString>();
    for (int at = 0; at < bytes.length; ) {
      switch (state) {
        case SIZE, TRAILER -> lineByte(bytes[at++]);
        case DATA -> {
          int length = (int) Math.min(left, bytes.length - at);
          data(bytes, at, length, decoded);
          at += length;
        }
        case DATA_CR -> {
          expect(bytes[at++], '\r');
          state = State.DATA_LF;
        }
        case DATA_LF -> {
          expect(bytes[at++], '\n');
          endChunk();
        }
        case DONE -> throw malformed();
      }
    }
    return decoded;
  }

  /** Decodes a complete body. */
  public ByteString decodeWhole(ByteString body) {
    var decoded = decode(body.toArrayUnsafe());
    finish();
    return decoded.stream().reduce(ByteString.emptyByteString(), ByteString::concat);
  }

  /** Handles the end of the body; fails if the encoding is incomplete. */
  void finish() {
    if (state != State.DONE) {
      throw new S3Exception(S3Error.IncompleteBody);
    }
  }

  private void data(byte[] bytes, int at, int length, List<ByteString> decoded) {
    if (signatures != null) {
      signatures.update(bytes, at, length);
    }
    decoded.add(ByteString.fromArrayUnsafe(bytes, at, length));
    left -= length;
    if (left == 0) {
      state = State.DATA_CR;
    }
  }

  private void endChunk() {
    if (signatures != null) {
      signatures.verifyChunk(chunkSignature);
    }
    state = State.SIZE;
  }

  private void lineByte(byte next) {
    if (next == '\n') {
      endLine();
    } else if (lineLength == LINE_BYTES_MAX) {
      throw malformed();
    } else {
      line[lineLength++] = next;
    }
  }

  private void endLine() {
    boolean crlf = lineLength > 0 && line[lineLength - 1] == '\r';
    var text = new String(line, 0, crlf ? lineLength - 1 : lineLength, StandardCharsets.UTF_8);
    lineLength = 0;
    boolean mayBeChecksum = state == State.TRAILER && !trailerSeen && !text.isEmpty();
    if (text.indexOf('\r') >= 0 || !(crlf || mayBeChecksum)) {
      throw malformed();
    }
    boolean endsLastLine = lineOpen && text.isEmpty();
    lineOpen = !crlf;
    if (state == State.SIZE) {
      size(text);
    } else if (!endsLastLine) {
      trailer(text);
    }
  }

  private void size(String text) {
    int end = signatures == null ? text.length() : text.indexOf(SIGNATURE);
    if (end <= 0 || end > 16) {
      throw malformed();
    }
    chunkSignature = signatures == null ? "" : text.substring(end + SIGNATURE.length());
    left = hex(text.substring(0, end));
    if (left < 0 || left > undecodedLength) {
      throw new S3Exception(S3Error.IncompleteBody);
    }
    undecodedLength -= left;
    if (left > 0) {
      state = State.DATA;
      return;
    }
    if (undecodedLength > 0) {
      throw new S3Exception(S3Error.IncompleteBody);
    }
    if (signatures != null) {
      signatures.verifyChunk(chunkSignature);
    }
    state = State.TRAILER;
  }

  private void trailer(String text) {
    if (text.isEmpty()) {
      if (signatures != null && trailerAllowed && !trailerSigned) {
        throw new S3Exception(S3Error.MalformedTrailerError);
      }
      state = State.DONE;
      return;
    }
    int colon = text.indexOf(':');
    if (!trailerAllowed || colon < 0 || trailerSigned) {
      throw new S3Exception(S3Error.MalformedTrailerError);
    }
    var name = text.substring(0, colon).toLowerCase(Locale.ROOT);
    var value = text.substring(colon + 1).strip();
    if (name.equals(TRAILER_SIGNATURE) && signatures != null) {
      signatures.verifyTrailer(trailerLines.toString(), value);
      trailerSigned = true;
    } else if (declaredTrailer.filter(name::equals).isPresent() && !trailerSeen) {
      trailerSeen = true;
      trailerLines.append(name).append(':').append(value).append('\n');
      digests.trailer(value);
    } else {
      throw new S3Exception(S3Error.MalformedTrailerError);
    }
  }

  /**
   * Parses hex digits without a sign or prefix; the result is negative if the number exceeds 63
   * bits.
   */
  private static long hex(String digits) {
    long value = 0;
    for (int at = 0; at < digits.length(); at++) {
      char c = digits.charAt(at);
      int digit = c < 0x80 ? Character.digit(c, 16) : -1;
      if (digit < 0) {
        throw malformed();
      }
      value = value << 4 | digit;
    }
    return value;
  }

  private static void expect(byte found, char wanted) {
    if (found != wanted) {
      throw malformed();
    }
  }

  private static S3Exception malformed() {
    return new S3Exception(S3Error.InvalidRequest, "The aws-chunked body is malformed.");
  }
}
