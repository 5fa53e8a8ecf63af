package coffer.simulation.machine;

import coffer.simulation.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import org.jspecify.annotations.Nullable;

/** A drive with its file system. The files are real; latency, errors and free space are not. */
public final class Device extends FileStore {
  private static final long FLUSH_NANOS_MAX = 4_000_000;
  private static final long TRANSFER_NANOS_MAX = 200_000;
  private static final long THAW_POLL_NANOS = 500_000_000;
  private static final int SLOWDOWN = 300;

  /** Too little for objects, and enough for the index. */
  private static final long FREE_BYTES_WHEN_FULL = 600L << 20;

  private final Path folder;
  private final long bytes;
  private final WriteCache cache = new WriteCache();
  private Mode mode = Mode.SOUND;

  /** How the drive behaves. */
  public enum Mode {
    SOUND,
    SLOW,
    FROZEN,
    /** Only the reserve is left. */
    FULL,
    /** Another program has taken the reserve too, so no file can grow. */
    NO_SPACE,
    READ_ONLY,
    /** Writes reach the cache, and flushes fail. */
    FAILING_FLUSHES
  }

  enum Access {
    READ,
    WRITE,
    FLUSH
  }

  Device(Path folder, long bytes) {
    this.folder = folder;
    this.bytes = bytes;
  }

  /** Blocks for as long as the access takes, and fails if the drive refuses it. */
  void await(Access access) throws IOException {
    var scheduler = Scheduler.current();
    long nanos =
        scheduler.random().nextLong(access == Access.FLUSH ? FLUSH_NANOS_MAX : TRANSFER_NANOS_MAX);
    scheduler.block(mode == Mode.SLOW ? nanos * SLOWDOWN : nanos);
    while (mode == Mode.FROZEN) {
      scheduler.block(THAW_POLL_NANOS);
    }
    if (mode == Mode.READ_ONLY && access == Access.WRITE) {
      throw new IOException("Read-only file system");
    }
    if (mode == Mode.FAILING_FLUSHES && access == Access.FLUSH) {
      throw new IOException("Input/output error");
    }
  }

  public Path folder() {
    return folder;
  }

  public Mode mode() {
    return mode;
  }

  public void setMode(Mode mode) {
    this.mode = mode;
  }

  WriteCache cache() {
    return cache;
  }

  @Override
  public String name() {
    return "/dev/" + this;
  }

  @Override
  public String type() {
    return "simulated";
  }

  @Override
  public boolean isReadOnly() {
    return mode == Mode.READ_ONLY;
  }

  @Override
  public long getTotalSpace() {
    return bytes;
  }

  @Override
  public long getUsableSpace() {
    return switch (mode) {
      case FULL -> FREE_BYTES_WHEN_FULL;
      case NO_SPACE -> 0;
      case SOUND, SLOW, FROZEN, READ_ONLY, FAILING_FLUSHES -> bytes;
    };
  }

  @Override
  public long getUnallocatedSpace() {
    return getUsableSpace();
  }

  @Override
  public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
    return true;
  }

  @Override
  public boolean supportsFileAttributeView(String name) {
    return true;
  }

  @Override
  public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
    return null;
  }

  @Override
  public Object getAttribute(String attribute) {
    throw new UnsupportedOperationException(attribute);
  }

  @Override
  public String toString() {
    return Host.ROOT.relativize(folder).toString();
  }
}
