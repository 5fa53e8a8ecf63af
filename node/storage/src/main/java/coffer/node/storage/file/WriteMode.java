package coffer.node.storage.file;

import coffer.node.storage.BlobStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The way in which the files of large blobs are written. */
public enum WriteMode {
  /** Through the kernel's page cache. */
  CACHED(1, 128 << 10),
  /** Past it, with {@code O_DIRECT}: in whole blocks, from memory that is aligned to them. */
  DIRECT(BlockBuffers.BLOCK_BYTES, BlobStore.CHUNK_BYTES);

  /** The JDK's option for {@code O_DIRECT}, which is not part of the platform's specification. */
  private static final String OPTION = "com.sun.nio.file.ExtendedOpenOption";

  /** Writes are multiples of this. */
  final int blockBytes;

  /** Bytes to write at once: as many as stay in a core's cache, or for the disk as many as come. */
  final int pieceBytes;

  WriteMode(int blockBytes, int pieceBytes) {
    this.blockBytes = blockBytes;
    this.pieceBytes = pieceBytes;
  }

  /**
   * Whether {@link #DIRECT} can work in a folder. The JDK wants addresses, lengths and positions in
   * multiples of the file system's block, which is larger on ZFS, NFS and some XFS. A trial cannot
   * tell, since its buffer may be aligned by chance.
   */
  static boolean fitsBlocksOf(Path folder) throws IOException {
    long blockBytes = Files.getFileStore(folder).getBlockSize();
    return blockBytes > 0 && BlockBuffers.BLOCK_BYTES % blockBytes == 0;
  }

  FileChannel open(Path path) throws IOException {
    return open(path, StandardOpenOption.WRITE);
  }

  FileChannel open(Path path, StandardOpenOption access) throws IOException {
    return this == CACHED
        ? FileChannel.open(path, access)
        : FileChannel.open(path, access, direct());
  }

  private static OpenOption direct() throws IOException {
    try {
      for (var option : Class.forName(OPTION).getEnumConstants()) {
        if (option instanceof OpenOption found && option.toString().equals("DIRECT")) {
          return found;
        }
      }
    } catch (ClassNotFoundException missing) {
      throw new IOException("this Java runtime has no direct writes", missing);
    }
    throw new IOException("this Java runtime has no direct writes");
  }
}
