package coffer.bench.wire;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CancellationException;
import java.util.zip.CRC32C;

/** A receiver for the content of a response. */
public sealed interface ContentSink {

  void take(ByteBuffer bytes) throws IOException;

  /** Discards the content. */
  final class Skipped implements ContentSink {
    @Override
    public void take(ByteBuffer bytes) {}
  }

  /** Cancels the request at its first bytes. */
  final class Cancelling implements ContentSink {
    @Override
    public void take(ByteBuffer bytes) {
      throw new CancellationException();
    }
  }

  /** Keeps the content, up to a limit. */
  final class Text implements ContentSink {
    private static final int BYTES_MAX = 8 * 1024 * 1024;

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    @Override
    public void take(ByteBuffer bytes) throws IOException {
      if (kept.size() + bytes.remaining() > BYTES_MAX) {
        throw new IOException("a response has more than " + BYTES_MAX + " bytes of text");
      }
      var copied = new byte[bytes.remaining()];
      bytes.get(copied);
      kept.writeBytes(copied);
    }

    @Override
    public String toString() {
      return kept.toString(StandardCharsets.UTF_8);
    }
  }

  /**
   * Verifies the content by length and CRC-32C, which is computed at 70 GB/s and so adds no
   * relevant load.
   */
  final class Compared implements ContentSink {
    private final CRC32C crc = new CRC32C();
    private long length;

    @Override
    public void take(ByteBuffer bytes) {
      length += bytes.remaining();
      crc.update(bytes);
    }

    void require(Body expected, long from, long count) throws IOException {
      if (length != count || crc.getValue() != expected.crc32c(from, count)) {
        throw new WrongContentException(length);
      }
    }
  }
}
