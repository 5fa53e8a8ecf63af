package coffer.node.importer.object;

import coffer.node.client.Download;
import coffer.node.client.copy.Original;
import coffer.node.importer.side.Side;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;

/** The body of a write to the target, which passes through from the source without being stored. */
record Relay(Job job, Side source, Download download, long length) implements Original.Body {
  private static final int BUFFER_BYTES = 128 * 1024;

  @Override
  public void writeTo(OutputStream target) throws IOException {
    var buffer = new byte[(int) Math.min(length, BUFFER_BYTES)];
    if (length == 0) {
      read(buffer, 0, true);
    }
    for (long left = length; left > 0; ) {
      int count = (int) Math.min(left, buffer.length);
      read(buffer, count, count == left);
      job.limits().read(count);
      target.write(buffer, 0, count);
      left -= count;
    }
  }

  /**
   * The last bytes are passed on only if the body ends there, so the target never stores a part of
   * it.
   */
  private void read(byte[] buffer, int count, boolean isLast) {
    try {
      if (download.body().readNBytes(buffer, 0, count) < count) {
        throw new EOFException("an object ends early");
      }
      if (isLast && download.body().read() >= 0) {
        throw new VersionCopy.Unfit("the source sends more bytes than it lists");
      }
    } catch (IOException failed) {
      throw source.broken(failed);
    }
  }

  @Override
  public void close() {
    download.close();
  }
}
