package coffer.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A transport that reads and writes in small steps, and asks a throttle after each. */
record ThrottledTransport(Transport wire, Throttle throttle) implements Transport {
  /** The size of each buffer of a slow client, in the kernel and in the program. */
  static final int BUFFER_BYTES = 64 * 1024;

  /** A step is as long as a full TLS record. */
  private static final int STEP_BYTES = 16 * 1024;

  @Override
  public ByteBuffer buffer(int bytes) {
    return wire.buffer(Math.min(bytes, BUFFER_BYTES));
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    int limit = into.limit();
    int bytes = wire.read(into.limit(Math.min(limit, into.position() + STEP_BYTES)));
    into.limit(limit);
    if (bytes > 0) {
      moved(bytes);
    }
    return bytes;
  }

  @Override
  public void write(ByteBuffer... pieces) throws IOException {
    for (var piece : pieces) {
      while (piece.hasRemaining()) {
        int bytes = Math.min(piece.remaining(), STEP_BYTES);
        wire.write(piece.slice(piece.position(), bytes));
        piece.position(piece.position() + bytes);
        moved(bytes);
      }
    }
  }

  private void moved(int bytes) throws IOException {
    try {
      throttle.moved(bytes);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("the transfer was stopped", stopped);
    }
  }

  @Override
  public void close() throws IOException {
    wire.close();
  }
}
