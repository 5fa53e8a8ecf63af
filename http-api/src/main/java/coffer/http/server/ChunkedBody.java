package coffer.http.server;

import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * The decoder of one request body in the chunked transfer coding (RFC 9112, section 7.1). Pekko
 * HTTP's parser keeps a chunk in memory until it is complete, and clients send chunks of any size.
 * So the parser never sees the client's chunks: it gets the data of each read as one new chunk.
 * Extensions and trailers are left out, because S3 has its own inside the data. Not thread-safe.
 */
final class ChunkedBody {
  /** The limit of a chunk's size line with its extensions, and of all trailers together. */
  static final int FRAMING_BYTES_MAX = 16 * 1024;

  private static final Pattern SIZE_LINE = Pattern.compile("0*([0-9a-fA-F]{1,15})[ \t]*(;[^\r]*)?");
  private static final ByteString CRLF = ByteString.fromString("\r\n");
  private static final ByteString LAST_CHUNK = ByteString.fromString("0\r\n\r\n");

  /** This is not a chunk size, so the parser fails the body and closes the connection. */
  private static final ByteString INVALID_CHUNK = ByteString.fromString("invalid\r\n");

  private enum State {
    SIZE,
    DATA,
    DATA_END,
    TRAILER,
    COMPLETE,
    INVALID
  }

  private final StringBuilder line = new StringBuilder();
  private State state = State.SIZE;
  private int framingBytes;
  private long chunkBytesLeft;

  /**
   * The result for one read.
   *
   * @param consumed the number of its bytes that belong to this body
   * @param encoded what the parser gets in their place; it may share the array of the read
   */
  record Decoded(int consumed, ByteString encoded) {}

  /** Decodes the bytes from {@code from} to the end of the array or of the body. */
  Decoded decode(byte[] read, int from) {
    var data = ByteString.emptyByteString();
    int at = from;
    while (at < read.length && !isComplete() && !isInvalid()) {
      if (state == State.DATA) {
        int length = (int) Math.min(chunkBytesLeft, read.length - at);
        data =
            data.concat(
                length == read.length
                    ? ByteString.fromArrayUnsafe(read)
                    : ByteString.fromArrayUnsafe(read, at, length));
        at += length;
        chunkBytesLeft -= length;
        state = chunkBytesLeft == 0 ? State.DATA_END : State.DATA;
      } else {
        acceptFraming((char) (read[at++] & 0xff));
      }
    }
    return new Decoded(at - from, encode(data));
  }

  private ByteString encode(ByteString data) {
    var chunk =
        data.isEmpty()
            ? data
            : ByteString.fromString(Integer.toHexString(data.size()) + "\r\n")
                .concat(data.compact())
                .concat(CRLF);
    return switch (state) {
      case SIZE, DATA, DATA_END, TRAILER -> chunk;
      case COMPLETE -> chunk.concat(LAST_CHUNK);
      case INVALID -> chunk.concat(INVALID_CHUNK);
    };
  }

  private void acceptFraming(char next) {
    if (++framingBytes > FRAMING_BYTES_MAX) {
      state = State.INVALID;
    } else if (next != '\n') {
      line.append(next);
    } else if (line.isEmpty() || line.indexOf("\r") != line.length() - 1) {
      // A proxy may read a lone CR or LF otherwise, and so see another end of the request.
      state = State.INVALID;
    } else {
      line.setLength(line.length() - 1);
      state = stateAfterLine();
      line.setLength(0);
    }
  }

  private State stateAfterLine() {
    return switch (state) {
      case SIZE -> beginChunk();
      case DATA_END -> line.isEmpty() ? State.SIZE : State.INVALID;
      case TRAILER -> {
        if (line.isEmpty()) {
          yield State.COMPLETE;
        }
        yield line.indexOf(":") > 0 ? State.TRAILER : State.INVALID;
      }
      case DATA, COMPLETE, INVALID -> throw new IllegalStateException("no line is expected");
    };
  }

  private State beginChunk() {
    var size = SIZE_LINE.matcher(line);
    if (!size.matches()) {
      return State.INVALID;
    }
    framingBytes = 0;
    chunkBytesLeft = Long.parseLong(size.group(1), 16);
    return chunkBytesLeft > 0 ? State.DATA : State.TRAILER;
  }

  /** The number of bytes that are still to come of the client's current chunk. */
  long chunkBytesLeft() {
    return chunkBytesLeft;
  }

  boolean isComplete() {
    return state == State.COMPLETE;
  }

  /** Whether the coding is broken, so that the end of the body cannot be found. */
  boolean isInvalid() {
    return state == State.INVALID;
  }
}
