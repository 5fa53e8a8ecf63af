package coffer.node.index.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(60)
final class MisdirectedEntriesTest {
  @Test
  void replicaAtTheAddressOfAVoterAcknowledgesNothingForIt(@TempDir Path folder) {
    try (var cluster = new TestCluster(folder)) {
      var leader = cluster.founder("a").start();
      var other = cluster.joining("b").start();
      var absent = new LogPeer("absent", "127.0.0.1", other.port);
      var added =
          leader
              .log()
              .changeMembers(new LogMembers(List.of(leader.peer(), absent), List.of()))
              .toCompletableFuture();
      assertThrows(TimeoutException.class, () -> added.get(2, TimeUnit.SECONDS));
      assertEquals(Optional.empty(), other.log().leader());
    }
  }
}
