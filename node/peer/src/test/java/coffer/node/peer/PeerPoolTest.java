package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class PeerPoolTest {
  private final PeerPool pool = new PeerPool(PeerTraffic.BACKGROUND, PeerNetwork.SOCKETS);

  @Test
  void retiredPoolClosesReturnedConnections() throws Exception {
    pool.enter(0);
    var connection = pool.take(System.nanoTime()).connection();
    pool.handshakeEnded(false);
    pool.retire();
    pool.giveBack(connection);
    pool.leave();
    assertFalse(pool.busy());
    assertFalse(pool.take(System.nanoTime()).connected());
  }

  @Test
  void callWithoutConnectionInTimeIsNotSent() throws Exception {
    for (int call = 0; call < PeerTraffic.BACKGROUND.connectionsMax(); call++) {
      pool.enter(0);
    }
    var refused = assertThrows(PeerException.class, () -> pool.enter(1));
    assertEquals(PeerException.Unreached.class, refused.getClass());
    assertTrue(pool.busy());
    pool.leave();
    pool.enter(0);
  }
}
