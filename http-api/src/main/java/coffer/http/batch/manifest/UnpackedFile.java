package coffer.http.batch.manifest;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** The content of an inventory's file, with limits on what its gzip may expand to. */
final class UnpackedFile extends GZIPInputStream {
  /** A job that is interrupted unpacks up to so much again. */
  static final long BYTES_MAX = 4L << 30;

  /** The JDK passes over each empty member by one more nested call of {@link #read}. */
  private static final int EMPTY_MEMBERS_MAX = 100;

  private final String name;
  private long bytesLeft;
  private int depth;

  /**
   * @param name for the reason of a failure
   */
  UnpackedFile(InputStream packed, String name, long bytesMax) throws IOException {
    super(packed, 16 << 10);
    this.name = name;
    this.bytesLeft = bytesMax;
  }

  @Override
  public int read(byte[] into, int at, int length) throws IOException {
    if (depth > EMPTY_MEMBERS_MAX + 1) {
      throw ManifestObjects.invalid(
          "The inventory's file " + name + " has more than 100 empty gzip members in a row.");
    }
    int count;
    depth++;
    try {
      count = super.read(into, at, length);
    } finally {
      depth--;
    }
    if (depth == 0 && count > 0) {
      bytesLeft -= count;
    }
    if (bytesLeft < 0) {
      throw ManifestObjects.invalid(
          "The inventory's file " + name + " unpacks to more than 4 GiB. Divide it.");
    }
    return count;
  }
}
