package coffer.node.runtime.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * What a node has of its machine, and the default sizes that follow from it.
 *
 * @param memoryBytes the node's share of the memory. The launcher works it out, since it has to
 *     size the heap by it: {@code deploy/bin/jvm.sh}
 * @param cores those that the process may use
 * @param openFiles the limit of the process
 */
public record Machine(long memoryBytes, int cores, long openFiles) {
  /** The system property with the node's share of the memory, in MiB. */
  private static final String MEMORY_PROPERTY = "coffer.memory-mib";

  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;

  /** The share on a laptop, and without the launcher. */
  private static final long USUAL_MEMORY_BYTES = 2 * GIB;

  /** Linux's default for the hard limit, to which the JVM raises the soft one. */
  private static final long USUAL_OPEN_FILES = 4096;

  /** What classes, compiled code, stacks and the smallest heap take. */
  private static final long FIXED_BYTES = 448 * MIB;

  private static final Machine HERE =
      new Machine(
          beside(
              Runtime.getRuntime().maxMemory(),
              Long.getLong(MEMORY_PROPERTY, USUAL_MEMORY_BYTES / MIB) * MIB),
          Runtime.getRuntime().availableProcessors(),
          limit(limits(), "Max open files").orElse(USUAL_OPEN_FILES));

  /** That of this process. */
  public static Machine here() {
    return HERE;
  }

  /**
   * The share by which caches are sized. The launcher gives the heap a quarter; what an operator
   * gives it beyond that is taken from them, down to a laptop's.
   */
  static long beside(long heapBytes, long shareBytes) {
    return Math.min(shareBytes, Math.max(USUAL_MEMORY_BYTES, (shareBytes - heapBytes) / 3 * 4));
  }

  /**
   * What was chosen for this process, in one line.
   *
   * @param rowCacheBytes as configured
   */
  public String describe(long rowCacheBytes) {
    return "%d MiB and %d cores: heap %d MiB, row cache %d MiB, memtables of %d MiB,"
            .formatted(
                memoryBytes / MIB,
                cores,
                Runtime.getRuntime().maxMemory() / MIB,
                rowCacheBytes / MIB,
                memtableBytes() / MIB)
        + " %d open tables, %d background jobs"
            .formatted(2 * openIndexTables() + openChunkTables(), backgroundJobs());
  }

  /** The default of the setting {@code index-cache}. */
  public long rowCacheBytes() {
    return Math.max(16 * MIB, Math.min(memoryBytes / 4, (memoryBytes - FIXED_BYTES) / 3));
  }

  /**
   * The size of a memtable of the index. What a crash takes from it is replayed at the next start,
   * so it grows little.
   */
  public long memtableBytes() {
    return Math.clamp(memoryBytes / 64, 4 * MIB, 64 * MIB);
  }

  /** The number of files that each database of the index keeps open. */
  public int openIndexTables() {
    return Math.clamp(Math.min(openFiles / 8, memoryBytes / (MIB / 2)), 64, 65_536);
  }

  /** The same for the chunk store, whose open tables keep their indexes in memory. */
  public int openChunkTables() {
    return Math.clamp(Math.min(openFiles / 4, memoryBytes / (2 * MIB)), 64, 16_384);
  }

  /** The number of flushes and compactions of a database that run at a time. */
  public int backgroundJobs() {
    return Math.clamp(Math.min(cores / 2, memoryBytes / GIB), 2, 8);
  }

  /**
   * The size of a pool of threads that wait for the disk: up to eight times the usual one, where
   * there are both cores and memory for it.
   *
   * @param usual its size on a laptop
   */
  public int blockingThreads(int usual) {
    return usual * Math.clamp(Math.min(cores / 4, memoryBytes / USUAL_MEMORY_BYTES), 1, 8);
  }

  /** The lines of {@code /proc/self/limits}; none on other systems. */
  public static List<String> limits() {
    try {
      return Files.readAllLines(Path.of("/proc/self/limits"));
    } catch (IOException absent) {
      return List.of();
    }
  }

  /** The soft limit of that name among the {@link #limits}. */
  public static OptionalLong limit(List<String> limits, String name) {
    for (var line : limits) {
      if (line.startsWith(name)) {
        var soft = line.substring(name.length()).strip().split(" ", 2)[0];
        return OptionalLong.of(soft.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(soft));
      }
    }
    return OptionalLong.empty();
  }
}
