package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class SocketNetworkTest {
  @Test
  void aProcessThatAcceptsNothingStillListensUntilItEnds() throws IOException {
    InetSocketAddress address;
    try (var paused = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      address = (InetSocketAddress) paused.getLocalSocketAddress();
      assertTrue(PeerNetwork.SOCKETS.listens(address));
    }
    assertFalse(PeerNetwork.SOCKETS.listens(address));
  }
}
