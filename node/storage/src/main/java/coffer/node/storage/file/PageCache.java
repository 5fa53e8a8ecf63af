package coffer.node.storage.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads of what the kernel has in memory, which never wait for a disk, so that any thread may make
 * them. They need Linux 5.12 (openat2(2) with {@code RESOLVE_CACHED}, preadv2(2) with {@code
 * RWF_NOWAIT}), and find nothing elsewhere.
 */
final class PageCache {
  private static final Logger LOG = LoggerFactory.getLogger(PageCache.class);

  /** The processors on which the numbers below hold. */
  private static final Set<String> PROCESSORS = Set.of("amd64", "aarch64");

  private static final long SYS_OPENAT2 = 437;
  private static final long AT_FDCWD = -100;
  private static final long O_NOATIME = 0x40000;
  private static final long O_CLOEXEC = 0x80000;
  private static final long RESOLVE_CACHED = 0x20;
  private static final int RWF_NOWAIT = 8;

  /** Linking takes a tenth of a second, and starts with the first read. */
  static final CompletableFuture<Optional<PageCache>> LINKED =
      CompletableFuture.supplyAsync(PageCache::link);

  private final MethodHandle syscall =
      CLibrary.function(
          "syscall",
          FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG),
          Linker.Option.firstVariadicArg(1));
  private final MethodHandle preadv2 =
      CLibrary.function(
          "preadv2",
          FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT, JAVA_LONG, JAVA_INT));
  private final MethodHandle close =
      CLibrary.function("close", FunctionDescriptor.ofVoid(JAVA_INT));

  private PageCache() {}

  private static Optional<PageCache> link() {
    try {
      return "Linux".equals(System.getProperty("os.name"))
              && PROCESSORS.contains(System.getProperty("os.arch"))
          ? Optional.of(new PageCache())
          : Optional.empty();
    } catch (RuntimeException unsupported) {
      LOG.debug("no reads without waiting on this system", unsupported);
      return Optional.empty();
    }
  }

  /**
   * Fills what remains of a direct buffer, without moving its position.
   *
   * @return false if the file's name or some of the bytes are not in memory, or do not exist
   */
  static boolean read(Path file, long from, ByteBuffer into) {
    var linked = LINKED.getNow(Optional.empty());
    return linked.isPresent() && linked.get().fill(file, from, MemorySegment.ofBuffer(into));
  }

  private boolean fill(Path file, long from, MemorySegment into) {
    try (var arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom(file.toString());
      MemorySegment how = arena.allocateFrom(JAVA_LONG, O_NOATIME | O_CLOEXEC, 0, RESOLVE_CACHED);
      MemorySegment vector = arena.allocateFrom(JAVA_LONG, into.address(), into.byteSize());
      int descriptor =
          (int) (long) syscall.invokeExact(SYS_OPENAT2, AT_FDCWD, path, how, how.byteSize());
      if (descriptor < 0) {
        return false;
      }
      long read = (long) preadv2.invokeExact(descriptor, vector, 1, from, RWF_NOWAIT);
      close.invokeExact(descriptor);
      return read == into.byteSize();
    } catch (Throwable failed) {
      LOG.debug("no read of {} without waiting", file, failed);
      return false;
    }
  }
}
