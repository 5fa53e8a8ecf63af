package coffer.node.storage.file;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The request to the kernel to begin writing a part of a file to the disk, while the rest of it is
 * still arriving. Without it everything waits for the final flush. It makes nothing durable, and
 * does nothing on systems other than Linux.
 */
final class EarlyWrites {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyWrites.class);

  /** {@code O_WRONLY} and {@code SYNC_FILE_RANGE_WRITE}. */
  private static final int WRITE_ONLY = 1;

  private static final int START = 2;

  private static final Optional<EarlyWrites> LINUX = link();

  private final MethodHandle open;
  private final MethodHandle start;
  private final MethodHandle close;

  private EarlyWrites() {
    var number = ValueLayout.JAVA_INT;
    var offset = ValueLayout.JAVA_LONG;
    open = CLibrary.function("open", FunctionDescriptor.of(number, ValueLayout.ADDRESS, number));
    start =
        CLibrary.function(
            "sync_file_range", FunctionDescriptor.of(number, number, offset, offset, number));
    close = CLibrary.function("close", FunctionDescriptor.of(number, number));
  }

  private static Optional<EarlyWrites> link() {
    try {
      return Optional.of(new EarlyWrites());
    } catch (RuntimeException unsupported) {
      LOG.debug("no early writes on this system", unsupported);
      return Optional.empty();
    }
  }

  /** Starts writing a range, and does not wait for its end. */
  static void start(Path file, long from, long length) {
    LINUX.ifPresent(functions -> functions.begin(file, from, length));
  }

  private void begin(Path file, long from, long length) {
    try (var arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom(file.toString());
      int descriptor = (int) open.invokeExact(path, WRITE_ONLY);
      if (descriptor >= 0) {
        int started = (int) start.invokeExact(descriptor, from, length, START);
        int closed = (int) close.invokeExact(descriptor);
        LOG.trace("started {}, closed {}", started, closed);
      }
    } catch (Throwable failed) {
      LOG.debug("no early write of {}", file, failed);
    }
  }
}
