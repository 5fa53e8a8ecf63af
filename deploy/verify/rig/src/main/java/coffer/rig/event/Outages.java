package coffer.rig.event;

import static java.util.Objects.requireNonNull;

import coffer.lab.cluster.NodeNetwork.Undo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The outages of one target, in a seeded order. They cost the cluster no node, so they need no
 * place in its schedule and overlap with any of its faults. The target is up for half of the time
 * at least, or those faults would meet no deliveries.
 */
final class Outages {
  private static final int DOWN_MS_MAX = 8000;
  private static final int UP_MS_MAX = 12_000;
  private static final int MS_MIN = 1000;

  /** One kind of outage. */
  interface Outage {
    Undo begin() throws IOException, InterruptedException;
  }

  private final Map<String, Outage> kinds;
  private final Random random;
  private final Consumer<String> log;
  private final List<String> made = new CopyOnWriteArrayList<>();
  private final CountDownLatch round;

  Outages(Map<String, Outage> kinds, long seed, Consumer<String> log) {
    this.kinds = kinds;
    this.random = new Random(seed);
    this.log = log;
    this.round = new CountDownLatch(kinds.size());
  }

  /** Returns the name of each outage so far. */
  List<String> made() {
    return List.copyOf(made);
  }

  /** Returns the kinds that have had no turn. */
  List<String> missing() {
    return kinds.keySet().stream().filter(name -> !made.contains(name)).sorted().toList();
  }

  /** Waits until an outage of each kind has ended, or the time is over. */
  void awaitRound(Duration atMost) throws InterruptedException {
    round.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Gives all kinds their turns until the latch opens, and leaves the target up. */
  void run(CountDownLatch stop) throws IOException, InterruptedException {
    var names = new ArrayList<>(kinds.keySet().stream().sorted().toList());
    Collections.shuffle(names, random);
    long downMillis = 0;
    while (!stop.await(
        Math.max(downMillis, random.nextInt(MS_MIN, UP_MS_MAX)), TimeUnit.MILLISECONDS)) {
      var name = names.get(made.size() % names.size());
      var length = Duration.ofMillis(random.nextInt(MS_MIN, DOWN_MS_MAX));
      long begin = System.nanoTime();
      var undo = requireNonNull(kinds.get(name)).begin();
      made.add(name);
      log.accept("begin " + name);
      boolean stopped = stop.await(length.toMillis(), TimeUnit.MILLISECONDS);
      undo.undo();
      downMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
      log.accept("end " + name);
      round.countDown();
      if (stopped) {
        break;
      }
    }
  }
}
