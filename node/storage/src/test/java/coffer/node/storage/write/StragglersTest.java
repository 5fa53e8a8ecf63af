package coffer.node.storage.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.storage.piece.RecentTimes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StragglersTest {
  private record Alarm(long due, Runnable task) {}

  private long now;
  private final Deque<Alarm> alarms = new ArrayDeque<>();
  private final Stragglers stragglers =
      new Stragglers(() -> now, (_, nanos, task) -> alarms.add(new Alarm(now + nanos, task)));

  private static Member node(String id) {
    return new Member(id.repeat(32), "zone", "h", 1, "r", Member.State.ACTIVE, "");
  }

  private void write(String id, int calls, long millis) {
    for (int call = 0; call < calls; call++) {
      var piece = stragglers.with(node(id));
      now -= Duration.ofMillis(millis).toNanos();
      piece.called();
      now += Duration.ofMillis(millis).toNanos();
      piece.answered();
    }
  }

  private void writePromptlyToAll() {
    Stream.of("a", "b", "c").forEach(id -> write(id, RecentTimes.KEPT, 1));
  }

  /** Waits for a piece on node c that never comes, and returns for how many milliseconds. */
  private long waitInVain(Runnable meanwhile) {
    long begun = now;
    var over = new AtomicBoolean();
    assertTrue(stragglers.with(node("c")).await(false, () -> over.set(true)));
    meanwhile.run();
    while (!over.get()) {
      now = alarms.element().due();
      alarms.remove().task().run();
    }
    return Duration.ofNanos(now - begun).toMillis();
  }

  @ParameterizedTest
  @CsvSource({"b, 100, 500", "b, 400, 1600", "b, 3000, 5000", "c, 3000, 500"})
  void oneLongCallToAnotherNodeLengthensTheWait(String id, long callMillis, long waitMillis) {
    writePromptlyToAll();
    write(id, 1, callMillis);
    assertEquals(waitMillis, waitInVain(() -> {}));
  }

  @Test
  void longCallThatEndsDuringTheWaitCountsToo() {
    writePromptlyToAll();
    assertEquals(1900, waitInVain(() -> write("b", 1, 500)));
  }

  @Test
  void longCallIsForgotten() {
    write("b", 1, 3000);
    now += Stragglers.IMPATIENCE.toNanos();
    writePromptlyToAll();
    assertEquals(Stragglers.PATIENCE.toMillis(), waitInVain(() -> {}));
  }

  @Test
  void nodeIsAwaitedOnlyWhileItAnswersAndHasPatienceLeft() {
    assertFalse(stragglers.isAwaited(node("c")));
    writePromptlyToAll();
    assertTrue(stragglers.isAwaited(node("c")));
    now += Stragglers.WAIT_MAX.toNanos();
    assertFalse(stragglers.isAwaited(node("c")));
    waitInVain(() -> {});
    writePromptlyToAll();
    assertFalse(stragglers.isAwaited(node("c")));
  }

  @Test
  void nodeIsSlowOnlyBesideTwoThatAreKnownToBeFast() {
    write("a", RecentTimes.KEPT, 1);
    write("b", RecentTimes.KEPT, 2000);
    write("c", 1, 2000);
    assertFalse(stragglers.isSlow(node("b")), "nothing is known of c");
    write("c", RecentTimes.KEPT, 1000);
    assertFalse(stragglers.isSlow(node("b")), "c is busy too");
    write("c", RecentTimes.KEPT, 10);
    assertFalse(stragglers.isSlow(node("b")), "a call to c has just taken as long");
    now += Duration.ofSeconds(1).toNanos();
    assertTrue(stragglers.isSlow(node("b")));
    now += Stragglers.IMPATIENCE.toNanos();
    assertFalse(stragglers.isSlow(node("b")));
  }
}
