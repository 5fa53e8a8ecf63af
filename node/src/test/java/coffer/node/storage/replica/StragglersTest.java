package coffer.node.storage.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class StragglersTest {
  private long now;
  private final Stragglers stragglers = new Stragglers(() -> now, (_, _, _) -> {});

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

  @Test
  void nodeIsSlowOnlyBesideTwoThatAreKnownToBeFast() {
    write("a", RecentTimes.KEPT, 1);
    write("b", RecentTimes.KEPT, 2000);
    write("c", 1, 2000);
    assertFalse(stragglers.isSlow(node("b")), "nothing is known of c");
    write("c", RecentTimes.KEPT, 1000);
    assertFalse(stragglers.isSlow(node("b")), "c is busy too");
    write("c", RecentTimes.KEPT, 10);
    assertTrue(stragglers.isSlow(node("b")));
    now += Stragglers.IMPATIENCE.toNanos();
    assertFalse(stragglers.isSlow(node("b")));
  }
}
