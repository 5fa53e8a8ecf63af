package coffer.node.storage.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The inodes of a file system, which Java has no call for. Known on 64-bit Linux. */
public record Inodes(long total, long free) {
  private static final Logger LOG = LoggerFactory.getLogger(Inodes.class);

  // Positions in struct statvfs, in longs.
  private static final int FILES = 5;
  private static final int AVAILABLE = 7;
  private static final int END = 32;

  /** Kept for the files of the databases and logs, or a tenth of few. */
  private static final long RESERVE_MAX = 1024;

  /** Linking takes a tenth of a second, for which nobody waits. */
  private static final CompletableFuture<Optional<MethodHandle>> STATVFS =
      CompletableFuture.supplyAsync(Inodes::link);

  private static Optional<MethodHandle> link() {
    try {
      return "Linux".equals(System.getProperty("os.name")) && ADDRESS.byteSize() == Long.BYTES
          ? Optional.of(
              CLibrary.function("statvfs", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS)))
          : Optional.empty();
    } catch (RuntimeException unsupported) {
      LOG.debug("no count of inodes on this system", unsupported);
      return Optional.empty();
    }
  }

  /** Whether so few are free that the disk takes no new objects. */
  public boolean areBelowReserve() {
    return free < Math.min(RESERVE_MAX, total / 10);
  }

  /** Empty if they are not known, or not limited. Blocks. */
  public static Optional<Inodes> of(Path folder) {
    return STATVFS.getNow(Optional.empty()).flatMap(statvfs -> of(folder, statvfs));
  }

  /** As {@link #of}, but has an answer in the first moments of the process too. */
  public static Optional<Inodes> await(Path folder) {
    return STATVFS.join().flatMap(statvfs -> of(folder, statvfs));
  }

  private static Optional<Inodes> of(Path folder, MethodHandle statvfs) {
    try (var arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom(folder.toString());
      MemorySegment answer = arena.allocate(JAVA_LONG, END);
      int error = (int) statvfs.invokeExact(path, answer);
      var found =
          new Inodes(answer.getAtIndex(JAVA_LONG, FILES), answer.getAtIndex(JAVA_LONG, AVAILABLE));
      return error == 0 && found.total > 0 && found.free >= 0
          ? Optional.of(found)
          : Optional.empty();
    } catch (Throwable failed) {
      LOG.debug("cannot count the inodes of {}", folder, failed);
      return Optional.empty();
    }
  }
}
