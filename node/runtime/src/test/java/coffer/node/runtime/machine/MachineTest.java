package coffer.node.runtime.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MachineTest {
  private static final long MIB = 1L << 20;

  /** Row cache and memtable in MiB, open tables of index and chunks, jobs, and threads for 8. */
  private static List<Number> sizes(long memoryMib, int cores, long openFiles) {
    var machine = new Machine(memoryMib * MIB, cores, openFiles);
    return List.of(
        (int) (machine.rowCacheBytes() / MIB),
        (int) (machine.memtableBytes() / MIB),
        machine.openIndexTables(),
        machine.openChunkTables(),
        machine.backgroundJobs(),
        machine.blockingThreads(8));
  }

  @Test
  void laptopsStaySmallWhateverTheirCores() {
    assertEquals(List.of(512, 32, 4096, 1024, 2, 8), sizes(2048, 2, 65_536));
    assertEquals(List.of(512, 32, 4096, 1024, 2, 8), sizes(2048, 12, Long.MAX_VALUE));
  }

  @Test
  void smallContainersShrinkTheirCaches() {
    assertEquals(List.of(16, 4, 512, 128, 2, 8), sizes(256, 64, 65_536));
    assertEquals(List.of(21, 8, 1024, 256, 2, 8), sizes(512, 64, 65_536));
    assertEquals(List.of(192, 16, 2048, 512, 2, 8), sizes(1024, 64, 65_536));
  }

  @Test
  void serversGrowWithMemoryAndCores() {
    assertEquals(List.of(4096, 64, 8192, 8192, 4, 16), sizes(16_384, 8, 65_536));
    assertEquals(List.of(32_768, 64, 65_536, 16_384, 8, 64), sizes(131_072, 128, 1 << 20));
  }

  @Test
  void heapThatAnOperatorHasRaisedIsTakenFromTheCaches() {
    assertEquals(8192 * MIB, Machine.beside(2048 * MIB, 8192 * MIB));
    assertEquals(4096 * MIB, Machine.beside(5120 * MIB, 8192 * MIB));
    assertEquals(2048 * MIB, Machine.beside(3072 * MIB, 4096 * MIB));
    assertEquals(512 * MIB, Machine.beside(256 * MIB, 512 * MIB));
  }

  @Test
  void tablesLeaveHalfOfTheFileLimitToConnectionsAndBlobs() {
    var machine = new Machine(131_072 * MIB, 32, 1024);

    assertEquals(512, 2 * machine.openIndexTables() + machine.openChunkTables());
  }
}
