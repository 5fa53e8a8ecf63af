package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PausedLeaderTest {
  private long now;
  private final PausedLeader voter = new PausedLeader(() -> now);

  @Test
  void waitsOnlyForALeaderThatListensAndOnlyForAWhile() {
    assertFalse(voter.denies("b", _ -> true));
    voter.heard("a");
    now += PausedLeader.PAUSE_MAX.toNanos() - 1;
    assertTrue(voter.denies("b", "a"::equals));
    assertFalse(voter.denies("b", _ -> false));
    assertFalse(voter.denies("a", _ -> true));
    now++;
    assertFalse(voter.denies("b", _ -> true));
  }

  @Test
  void aProcessThatAcceptsNothingStillListensUntilItEnds() throws IOException {
    String address;
    try (var paused = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + paused.getLocalPort();
      assertTrue(PausedLeader.listens(address));
    }
    assertFalse(PausedLeader.listens(address));
  }
}
