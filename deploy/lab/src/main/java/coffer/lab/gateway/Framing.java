package coffer.lab.gateway;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** The rule by which the end of a message's body is found (RFC 9112, section 6). */
sealed interface Framing {

  /**
   * Returns how many of the bytes from the position on belong to the body. Less than all of them
   * means that the body has ended.
   */
  int take(ByteBuffer arrived) throws ProtocolException;

  /** Like {@link #take(ByteBuffer)}, and shows the body's own bytes to a reader. */
  default int take(ByteBuffer arrived, Consumer<ByteBuffer> reader) throws ProtocolException {
    int length = take(arrived);
    reader.accept(arrived.slice(arrived.position(), length));
    return length;
  }

  boolean ended();

  /** The length of the body if it is known, otherwise 0. */
  default long length() {
    return 0;
  }

  static Framing ofRequest(MessageHead head) throws ProtocolException {
    return of(head, new Length(0));
  }

  /**
   * @param method of the request
   */
  static Framing ofResponse(MessageHead head, String method) throws ProtocolException {
    int status = head.status();
    boolean empty = method.equals("HEAD") || status < 200 || status == 204 || status == 304;
    return empty ? new Length(0) : of(head, new UntilClose());
  }

  private static Framing of(MessageHead head, Framing otherwise) throws ProtocolException {
    if (head.header("transfer-encoding", "").endsWith("chunked")) {
      return new Chunked();
    }
    var length = head.header("content-length");
    if (length.isEmpty()) {
      return otherwise;
    }
    try {
      return new Length(Long.parseUnsignedLong(length.get()));
    } catch (NumberFormatException wrong) {
      throw new ProtocolException("Content-Length is not a number: " + length.get());
    }
  }

  /** A body of a known length. */
  final class Length implements Framing {
    private final long length;
    private long left;

    Length(long length) {
      this.length = length;
      this.left = length;
    }

    @Override
    public int take(ByteBuffer arrived) {
      int taken = (int) Math.min(left, arrived.remaining());
      left -= taken;
      return taken;
    }

    @Override
    public boolean ended() {
      return left == 0;
    }

    @Override
    public long length() {
      return length;
    }
  }

  /** A body that ends with the connection. */
  final class UntilClose implements Framing {
    @Override
    public int take(ByteBuffer arrived) {
      return arrived.remaining();
    }

    @Override
    public boolean ended() {
      return false;
    }
  }

  /** A body in chunks, which are passed on as they came (RFC 9112, section 7.1). */
  final class Chunked implements Framing {
    private enum At {
      SIZE,
      EXTENSION,
      DATA,
      DATA_END,
      TRAILER_START,
      TRAILER,
      END
    }

    private At at = At.SIZE;
    private long left;

    @Override
    public int take(ByteBuffer arrived) throws ProtocolException {
      return take(arrived, data -> {});
    }

    @Override
    public int take(ByteBuffer arrived, Consumer<ByteBuffer> reader) throws ProtocolException {
      int start = arrived.position();
      int i = start;
      while (i < arrived.limit() && at != At.END) {
        if (at == At.DATA) {
          int taken = (int) Math.min(left, arrived.limit() - i);
          reader.accept(arrived.slice(i, taken));
          left -= taken;
          i += taken;
          at = left == 0 ? At.DATA_END : At.DATA;
        } else {
          step(arrived.get(i++));
        }
      }
      return i - start;
    }

    private void step(byte next) throws ProtocolException {
      switch (at) {
        case SIZE -> {
          int digit = Character.digit(next, 16);
          if (digit >= 0 && left >>> 58 == 0) {
            left = left << 4 | digit;
          } else if (next == '\n') {
            endOfSize();
          } else if (next == ';' || next == '\r' || next == ' ') {
            at = At.EXTENSION;
          } else {
            throw new ProtocolException("invalid chunk size");
          }
        }
        case EXTENSION -> {
          if (next == '\n') {
            endOfSize();
          }
        }
        case DATA_END -> at = next == '\n' ? At.SIZE : At.DATA_END;
        case TRAILER_START -> {
          if (next == '\n') {
            at = At.END;
          } else if (next != '\r') {
            at = At.TRAILER;
          }
        }
        case TRAILER -> at = next == '\n' ? At.TRAILER_START : At.TRAILER;
        case DATA, END -> throw new IllegalStateException();
      }
    }

    private void endOfSize() {
      at = left == 0 ? At.TRAILER_START : At.DATA;
    }

    @Override
    public boolean ended() {
      return at == At.END;
    }
  }
}
