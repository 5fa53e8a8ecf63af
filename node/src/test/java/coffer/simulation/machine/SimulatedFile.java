package coffer.simulation.machine;

import coffer.simulation.machine.Device.Access;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An open file whose calls wait for its {@link Device}, and pass through its {@link WriteCache}.
 */
final class SimulatedFile extends FileChannel {
  private final Device device;
  private final FileChannel real;
  private final OpenFiles owner = OpenFiles.current();

  /** Null for a folder, and for a file without a name. */
  private final WriteCache.@Nullable Inode inode;

  SimulatedFile(
      Device device, Path path, Set<? extends OpenOption> options, FileAttribute<?>[] attributes)
      throws IOException {
    this.device = device;
    if (device.isReadOnly() && options.contains(StandardOpenOption.WRITE)) {
      throw new FileSystemException(path.toString(), null, "Read-only file system");
    }
    real = path.getFileSystem().provider().newFileChannel(path, options, attributes);
    inode = Files.isRegularFile(path) ? device.cache().acquire(path) : null;
    if (inode != null && options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
      inode.flushed(inode.changes());
    }
    owner.channels.add(this);
  }

  private void await(Access access) throws IOException {
    device.await(access);
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
    if (Thread.currentThread().isInterrupted()) {
      close();
      throw new ClosedByInterruptException();
    }
  }

  private void beforeChange(long from, long bytes) throws IOException {
    if (device.mode() == Device.Mode.NO_SPACE && bytes > 0 && from + bytes > real.size()) {
      throw new IOException("No space left on device");
    }
    if (inode != null && bytes > 0) {
      inode.beforeChange(from, from + bytes);
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    return (int) read(new ByteBuffer[] {into});
  }

  @Override
  public long read(ByteBuffer[] into, int offset, int length) throws IOException {
    await(Access.READ);
    return real.read(into, offset, length);
  }

  @Override
  public int read(ByteBuffer into, long position) throws IOException {
    await(Access.READ);
    return real.read(into, position);
  }

  @Override
  public int write(ByteBuffer bytes) throws IOException {
    return (int) write(new ByteBuffer[] {bytes});
  }

  @Override
  public long write(ByteBuffer[] bytes, int offset, int length) throws IOException {
    await(Access.WRITE);
    beforeChange(
        real.position(),
        Arrays.stream(bytes, offset, offset + length).mapToLong(ByteBuffer::remaining).sum());
    return real.write(bytes, offset, length);
  }

  @Override
  public int write(ByteBuffer bytes, long position) throws IOException {
    await(Access.WRITE);
    beforeChange(position, bytes.remaining());
    return real.write(bytes, position);
  }

  /** A power cut can undo it like a write, even if the file was renamed afterwards. */
  @Override
  public FileChannel truncate(long size) throws IOException {
    await(Access.WRITE);
    beforeChange(size, real.size() - size);
    real.truncate(size);
    return this;
  }

  /** Covers only the writes that were made before it began. */
  @Override
  public void force(boolean metadata) throws IOException {
    long changes = inode == null ? 0 : inode.changes();
    await(Access.FLUSH);
    if (inode != null) {
      inode.flushed(changes);
    }
  }

  @Override
  public long position() throws IOException {
    return real.position();
  }

  @Override
  public FileChannel position(long position) throws IOException {
    real.position(position);
    return this;
  }

  @Override
  public long size() throws IOException {
    return real.size();
  }

  @Override
  public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
    await(Access.READ);
    return real.transferTo(position, count, target);
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long position, long count) {
    throw new AssertionError("transfers to a file are not simulated");
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long position, long size) {
    throw new AssertionError("mapped files are not simulated");
  }

  @Override
  public FileLock lock(long position, long size, boolean shared) throws IOException {
    return real.lock(position, size, shared);
  }

  @Override
  public @Nullable FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return real.tryLock(position, size, shared);
  }

  @Override
  protected void implCloseChannel() throws IOException {
    owner.channels.remove(this);
    real.close();
    if (inode != null) {
      inode.release();
    }
  }
}
