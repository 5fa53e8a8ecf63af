package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.PeerHandler.Answer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
final class PeerConnectionTest {
  @ParameterizedTest
  @CsvSource({"100000, 1", "1, 100000"})
  void connectionIsNotUsedBeyondTheBytesForOneKey(int sent, int received, @TempDir Path folder)
      throws Exception {
    var authority = PeerNode.authority(folder);
    var connection = PeerNetwork.SOCKETS.unconnected();
    try (var one = new PeerNode(authority, "n1");
        var two = new PeerNode(authority, "n2")) {
      two.server()
          .serve(
              Responders.everywhere(
                  _ -> CompletableFuture.completedFuture(new Answer.Whole(new byte[received]))));
      var to = PeerNode.member("n2", two.server().port());
      connection.connect(one.tls(), to, PeerTraffic.CHUNKS, 60_000);
      connection.send("POST", to, "/chunks/any", "", new byte[sent]);
      connection.readHead();
      connection.readBody(new byte[received]);
      assertTrue(connection.usable(600, 600, 110_000));
      assertFalse(connection.usable(600, 600, 100_000));
    } finally {
      connection.abort();
    }
  }
}
