package coffer.node.storage.file;

import coffer.node.storage.BlobStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * The last check before a start deletes a file as unfinished. After a power cut, acknowledged blobs
 * are among those files, and only their footers tell them apart. The check does not parse a footer
 * as {@link BlobFooter} does. It uses only what footers of all versions have in common: the chunks'
 * checksums, then the chunks' length, and at the very end the footer's own checksum.
 */
final class LeftoverCheck {
  /** More than any footer has from its length on. */
  private static final int TAIL_BYTES = 256;

  private LeftoverCheck() {}

  /** Whether the file ends with a footer, and all its chunks have their checksums. Blocks. */
  static boolean isFinished(Path path) throws IOException {
    try (var file = FileChannel.open(path)) {
      long fileBytes = file.size();
      var tail = read(file, Math.max(0, fileBytes - TAIL_BYTES), fileBytes);
      for (int at = 0; at + Long.BYTES + Integer.BYTES <= tail.limit(); at++) {
        long chunkBytes = tail.getLong(at);
        long sumsBytes = Math.ceilDiv(chunkBytes, BlobStore.CHUNK_BYTES) * Integer.BYTES;
        boolean isLength =
            chunkBytes > 0 && chunkBytes + sumsBytes == fileBytes - tail.limit() + at;
        if (isLength && hasChecksums(file, chunkBytes)) {
          return true;
        }
      }
      return false;
    }
  }

  private static boolean hasChecksums(FileChannel file, long chunkBytes) throws IOException {
    var footer = read(file, chunkBytes, file.size());
    int last = footer.limit() - Integer.BYTES;
    boolean matches = footer.getInt(last) == BlobFooter.sum(footer.array(), last);
    for (long from = 0; matches && from < chunkBytes; from += BlobStore.CHUNK_BYTES) {
      var chunk = read(file, from, Math.min(chunkBytes, from + BlobStore.CHUNK_BYTES));
      matches = footer.getInt() == BlobFooter.sum(chunk.array(), chunk.limit());
    }
    return matches;
  }

  private static ByteBuffer read(FileChannel file, long from, long to) throws IOException {
    var bytes = new byte[Math.toIntExact(to - from)];
    BlobFooter.fill(file, bytes, from);
    return ByteBuffer.wrap(bytes);
  }
}
