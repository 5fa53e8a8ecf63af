package coffer.node.runtime;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Path;

/**
 * The points at which a node depends on the speed and the size of its disks. A real node does
 * nothing here but ask the file system. The lab overrides them to make a disk slow, hung or full.
 * Safe for use by several threads.
 */
public interface DiskAccess {
  /** The disks as they are. */
  DiskAccess DIRECT = new DiskAccess() {};

  /** Called before each use of the chunk store in a folder. May block. */
  default void beforeUse(Path chunkStore) {}

  /** Called before each flush of a journal or of a log of the index. May block. */
  default void beforeFlush() {}

  /** The free bytes of the disk that holds a folder. */
  default long usableBytes(Path folder, FileStore disk) throws IOException {
    return disk.getUsableSpace();
  }

  /** Whether a drive may be measured, and then written past the page cache if that is faster. */
  default boolean allowsDirectWrites() {
    return true;
  }
}
