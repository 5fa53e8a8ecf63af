package coffer.node.index.log;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(90)
final class SilentFollowersTest {
  /** Connections that were made before the last increment pass no more bytes, but stay open. */
  private final AtomicInteger outages = new AtomicInteger();

  @Test
  void followerCatchesUpAlthoughItsConnectionNeverRecovers(@TempDir Path folder)
      throws IOException {
    try (var cluster = new TestCluster(folder);
        var relay = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      var leader = cluster.founder("a").start();
      var listener = cluster.joining("b").start();
      Thread.startVirtualThread(() -> relay(relay, listener.port));
      var relayed = new LogPeer(listener.id(), "127.0.0.1", relay.getLocalPort());
      TestCluster.join(
          leader.log().changeMembers(new LogMembers(List.of(leader.peer()), List.of(relayed))));
      leader.propose("before");
      TestCluster.awaitTexts(List.of("before"), listener);

      outages.incrementAndGet();
      leader.propose("after");

      TestCluster.await(
          "silence", () -> listener.log().leaderSilence().orElseThrow().toSeconds() >= 8);
      TestCluster.awaitTexts(List.of("before", "after"), listener);
    }
  }

  private void relay(ServerSocket relay, int port) {
    try {
      while (true) {
        var caller = relay.accept();
        var callee = new Socket(relay.getInetAddress(), port);
        Thread.startVirtualThread(() -> copy(caller, callee));
        Thread.startVirtualThread(() -> copy(callee, caller));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void copy(Socket from, Socket to) {
    int earlierOutages = outages.get();
    var buffer = new byte[8192];
    try (from;
        to) {
      var input = from.getInputStream();
      for (int length = input.read(buffer); length >= 0; length = input.read(buffer)) {
        if (outages.get() == earlierOutages) {
          to.getOutputStream().write(buffer, 0, length);
        }
      }
    } catch (IOException closed) {
      // One side has given the connection up.
    }
  }
}
