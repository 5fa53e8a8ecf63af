package coffer.node.cli.doctor;

import coffer.node.runtime.machine.Machine;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The facts about a Linux machine that matter to a node; empty where it does not tell.
 *
 * @param clockSynchronized whether the kernel considers the clock synchronized
 * @param openFiles the soft limit of this process
 * @param coreBytes the soft limit for core dumps
 * @param memoryBytes of the machine, or the limit of its container
 * @param swap whether it has swap space, which its container may use
 */
record MachineFacts(
    Optional<Boolean> clockSynchronized,
    OptionalLong openFiles,
    OptionalLong coreBytes,
    OptionalLong memoryBytes,
    boolean swap) {

  private static final Path PROC = Path.of("/proc");
  private static final Path CONTAINER_MEMORY = Path.of("/sys/fs/cgroup/memory.max");
  private static final Path CONTAINER_SWAP = Path.of("/sys/fs/cgroup/memory.swap.max");

  /** More than {@code struct timex} has. */
  private static final int TIMEX_BYTES = 512;

  /** See {@code adjtimex(2)}. */
  private static final int TIME_ERROR = 5;

  static MachineFacts read() {
    var limits = Machine.limits();
    return new MachineFacts(
        clockIsSynchronized(),
        Machine.limit(limits, "Max open files"),
        Machine.limit(limits, "Max core file size"),
        memory(lines(PROC.resolve("meminfo")), lines(CONTAINER_MEMORY)),
        swap(lines(PROC.resolve("swaps")), lines(CONTAINER_SWAP)));
  }

  /**
   * @param swaps a heading, and a line for each swap space
   */
  static boolean swap(List<String> swaps, List<String> container) {
    return swaps.size() > 1 && !container.contains("0");
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException absent) {
      return List.of();
    }
  }

  static OptionalLong memory(List<String> meminfo, List<String> container) {
    var machine =
        meminfo.stream()
            .filter(line -> line.startsWith("MemTotal:"))
            .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024);
    var limit = container.stream().filter(line -> !line.equals("max")).map(Long::parseLong);
    return Stream.concat(machine, limit).mapToLong(Long::longValue).min();
  }

  @SuppressWarnings("restricted")
  private static Optional<Boolean> clockIsSynchronized() {
    var linker = Linker.nativeLinker();
    var adjtimex = linker.defaultLookup().find("adjtimex");
    if (adjtimex.isEmpty()) {
      return Optional.empty();
    }
    var type = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS);
    try (var memory = Arena.ofConfined()) {
      // All zero: changes nothing, and returns the state of the clock.
      int state =
          (int)
              linker
                  .downcallHandle(adjtimex.get(), type)
                  .invokeExact(memory.allocate(TIMEX_BYTES, Long.BYTES));
      return state < 0 ? Optional.empty() : Optional.of(state != TIME_ERROR);
    } catch (Throwable failed) {
      throw new IllegalStateException("adjtimex", failed);
    }
  }
}
