package coffer.node.storage.file;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests to the kernel about a file that is still arriving. They make nothing durable, and do
 * nothing where the system lacks them.
 */
final class EarlyWrites {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyWrites.class);

  /** {@code O_WRONLY}, {@code SYNC_FILE_RANGE_WRITE} and {@code FALLOC_FL_KEEP_SIZE}. */
  private static final int WRITE_ONLY = 1;

  private static final int START = 2;
  private static final int KEEP_SIZE = 1;

  private static final Optional<EarlyWrites> LINUX = link();

  private final MethodHandle open;
  private final MethodHandle start;
  private final MethodHandle allocate;
  private final MethodHandle close;

  private EarlyWrites() {
    var number = ValueLayout.JAVA_INT;
    var offset = ValueLayout.JAVA_LONG;
    open = CLibrary.function("open", FunctionDescriptor.of(number, ValueLayout.ADDRESS, number));
    var ranged = FunctionDescriptor.of(number, number, offset, offset);
    start =
        MethodHandles.insertArguments(
            CLibrary.function("sync_file_range", ranged.appendArgumentLayouts(number)), 3, START);
    allocate =
        MethodHandles.insertArguments(
            CLibrary.function("fallocate", ranged.insertArgumentLayouts(1, number)), 1, KEEP_SIZE);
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

  /** Starts writing a range, which would otherwise wait for the final flush. */
  static void start(Path file, long from, long length) {
    LINUX.ifPresent(functions -> functions.ask(functions.start, file, from, length));
  }

  /** Allocates the blocks of a range together, without changing the file's length. */
  static void allocate(Path file, long from, long length) {
    LINUX.ifPresent(functions -> functions.ask(functions.allocate, file, from, length));
  }

  private void ask(MethodHandle request, Path file, long from, long length) {
    try (var arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom(file.toString());
      int descriptor = (int) open.invokeExact(path, WRITE_ONLY);
      if (descriptor >= 0) {
        int started = (int) request.invokeExact(descriptor, from, length);
        int closed = (int) close.invokeExact(descriptor);
        LOG.trace("started {}, closed {}", started, closed);
      }
    } catch (Throwable failed) {
      LOG.debug("no early write of {}", file, failed);
    }
  }
}
