package coffer.node.cli.importer.object;

import coffer.node.cli.importer.side.Side;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.hc.core5.http.io.entity.AbstractHttpEntity;

/** The body of a write to the target, which passes through from the source without being stored. */
final class Relay extends AbstractHttpEntity {
  static final int BUFFER_BYTES = 128 * 1024;

  private final Job job;
  private final Side source;
  private final InputStream body;
  private final long length;

  Relay(Job job, Side source, InputStream body, long length) {
    super((String) null, null);
    this.job = job;
    this.source = source;
    this.body = body;
    this.length = length;
  }

  @Override
  public void writeTo(OutputStream target) throws IOException {
    var buffer = new byte[(int) Math.min(length, BUFFER_BYTES)];
    for (long left = length; left > 0; ) {
      int count = (int) Math.min(left, buffer.length);
      read(source, body, buffer, count);
      job.read(count);
      target.write(buffer, 0, count);
      left -= count;
    }
  }

  /** Reads exactly so many bytes, or fails as the side that should have sent them. */
  static void read(Side side, InputStream from, byte[] buffer, int count) {
    try {
      if (from.readNBytes(buffer, 0, count) < count) {
        throw new EOFException("an object ends early");
      }
    } catch (IOException failed) {
      throw side.broken(failed);
    }
  }

  @Override
  public long getContentLength() {
    return length;
  }

  @Override
  public InputStream getContent() {
    return body;
  }

  @Override
  public boolean isStreaming() {
    return true;
  }

  @Override
  public void close() {
    // The body belongs to its download.
  }
}
