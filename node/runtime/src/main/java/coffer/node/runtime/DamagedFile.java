package coffer.node.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Reads a file that may have unreadable sectors. These read as zeros, as does everything beyond the
 * end, so callers need checksums. The file is not kept open. Not safe for use by several threads.
 */
public final class DamagedFile {
  private static final int SECTOR_BYTES = 4096;
  private static final int WINDOW_BYTES = 32 << 10;

  private final Path path;
  private final long size;
  private byte[] window = {};
  private long windowAt;

  public DamagedFile(Path path) throws IOException {
    this.path = path;
    size = Files.size(path);
  }

  public long size() {
    return size;
  }

  /** The unsigned byte at a position. Reading nearby bytes one by one is cheap. */
  public int byteAt(long position) throws IOException {
    if (position < windowAt || position >= windowAt + window.length) {
      window = read(position, WINDOW_BYTES);
      windowAt = position;
    }
    return Byte.toUnsignedInt(window[(int) (position - windowAt)]);
  }

  public byte[] read(long position, int length) throws IOException {
    long offset = position - windowAt;
    if (offset >= 0 && offset + length <= window.length) {
      return Arrays.copyOfRange(window, (int) offset, (int) offset + length);
    }
    var bytes = ByteBuffer.allocate(length);
    try (var channel = FileChannel.open(path)) {
      while (bytes.hasRemaining()) {
        long at = position + bytes.position();
        try {
          if (channel.read(bytes, at) < 0) {
            break;
          }
        } catch (ClosedChannelException interrupted) {
          throw interrupted;
        } catch (IOException unreadable) {
          // The kernel returns the bytes before a bad sector first, so this one is the bad one.
          int restOfSector = SECTOR_BYTES - (int) (at % SECTOR_BYTES);
          bytes.position(Math.min(length, bytes.position() + restOfSector));
        }
      }
    }
    return bytes.array();
  }

  /** The whole content. The stream holds nothing that must be closed. */
  public InputStream stream() {
    return new InputStream() {
      private long position;

      @Override
      public int read() throws IOException {
        return position < size ? byteAt(position++) : -1;
      }

      @Override
      public int read(byte[] into, int offset, int wanted) throws IOException {
        int length = (int) Math.min(wanted, size - position);
        System.arraycopy(DamagedFile.this.read(position, length), 0, into, offset, length);
        position += length;
        return length == 0 && wanted > 0 ? -1 : length;
      }
    };
  }
}
