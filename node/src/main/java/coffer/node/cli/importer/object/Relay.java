package coffer.node.cli.importer.object;

import coffer.node.cli.importer.side.Side;
import coffer.node.config.remote.Download;
import coffer.node.config.remote.copy.Original;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The body of a write to the target, which passes through from the source without being stored. */
record Relay(Job job, Side source, Download download, long length) implements Original.Body {
  static final int BUFFER_BYTES = 128 * 1024;

  @Override
  public void writeTo(OutputStream target) throws IOException {
    var buffer = new byte[(int) Math.min(length, BUFFER_BYTES)];
    for (long left = length; left > 0; ) {
      int count = (int) Math.min(left, buffer.length);
      read(source, download.body(), buffer, count);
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
  public void close() {
    download.close();
  }
}
