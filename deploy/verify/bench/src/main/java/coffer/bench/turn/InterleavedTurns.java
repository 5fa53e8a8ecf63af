package coffer.bench.turn;

import coffer.bench.work.Case;
import coffer.bench.work.Load;
import coffer.bench.work.ParallelTask;
import coffer.bench.work.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The turns of a case on all sides, alternating (A B A B) or at once, so that disturbances of the
 * machine affect all sides.
 */
public final class InterleavedTurns {
  private final List<Side> sides;
  private final Load load;
  private final int turns;
  private final Order order;

  /** How the sides share the time of a round. */
  public enum Order {
    ALTERNATING,

    /**
     * Even short disturbances then affect all sides alike, which makes ratios of CPU time precise.
     * The sides compete, so their rates and latencies mean little.
     */
    AT_ONCE
  }

  /** A listener for the results of turns. */
  @FunctionalInterface
  public interface Listener {
    /**
     * @param number of the turn, from 1
     */
    void turned(Case testCase, Side side, int number, Turn turn) throws IOException;
  }

  public InterleavedTurns(List<Side> sides, Load load, int turns, Order order) {
    this.sides = List.copyOf(sides);
    this.load = load;
    this.turns = turns;
    this.order = order;
  }

  /** Warms up all sides, then measures them. */
  public CaseResult run(Case testCase, Listener listener) throws IOException, InterruptedException {
    var workloads = new ArrayList<Workload>();
    var measured = new ArrayList<List<Turn>>();
    for (var side : sides) {
      workloads.add(new Workload(side.stage(), testCase, load));
      measured.add(new ArrayList<>());
    }
    // The side that warms up first meets a cold client. Of three, that is neither of the builds.
    int first = sides.size() > 2 ? 1 : 0;
    for (int place = 0; place < sides.size(); place++) {
      if (load.warmupSeconds() > 0) {
        try (var open = workloads.get((first + place) % sides.size()).open()) {
          open.warmUp();
        }
      }
    }
    for (int round = 1; round <= turns; round++) {
      int number = round;
      forEachPlace(
          place -> {
            // Three sides go A B C A C B, so that each follows both others equally often.
            int i = number % 2 == 0 && place > 0 ? sides.size() - place : place;
            var turn = turn(sides.get(i), workloads.get(i));
            synchronized (measured) {
              measured.get(i).add(turn);
              listener.turned(testCase, sides.get(i), number, turn);
            }
          });
    }
    var all = new ArrayList<CaseResult.SideResult>();
    for (int i = 0; i < sides.size(); i++) {
      all.add(new CaseResult.SideResult(sides.get(i).name(), measured.get(i)));
    }
    return new CaseResult(testCase, all);
  }

  private void forEachPlace(ParallelTask.Task task) throws IOException, InterruptedException {
    switch (order) {
      case ALTERNATING -> {
        for (int place = 0; place < sides.size(); place++) {
          task.run(place);
        }
      }
      case AT_ONCE -> ParallelTask.each(sides.size(), task);
    }
  }

  private static Turn turn(Side side, Workload workload) throws IOException, InterruptedException {
    try (var open = workload.open()) {
      long cpuBefore = side.processes().cpuMicros();
      var diskBefore = disk(side);
      var outcome = open.run();
      double operations = Math.max(1, outcome.nanos().getTotalCount());
      boolean known = side.processes().known();
      return new Turn(
          outcome.seconds(),
          outcome.nanos(),
          outcome.bytes(),
          outcome.errors(),
          outcome.error(),
          known ? (side.processes().cpuMicros() - cpuBefore) / operations : Double.NaN,
          known ? side.processes().residentBytes() : Double.NaN,
          since(diskBefore, disk(side)));
    }
  }

  private static Turn.Disk disk(Side side) {
    return side.processes().known()
        ? new Turn.Disk(
            side.processes().writtenBytes(),
            DiskFlushes.count(),
            side.processes().readBytes(),
            side.processes().writeCallBytes())
        : Turn.Disk.UNKNOWN;
  }

  private static Turn.Disk since(Turn.Disk before, Turn.Disk after) {
    return new Turn.Disk(
        after.writtenBytes() - before.writtenBytes(),
        after.flushes() - before.flushes(),
        after.readCallBytes() - before.readCallBytes(),
        after.writeCallBytes() - before.writeCallBytes());
  }
}
