package coffer.node.backup.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import java.io.EOFException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class BackupCallsTest {
  /** By the kind of a refusal a node that is starting is told from one that is down. */
  @Test
  void refusalOfAnotherNodeKeepsItsType() {
    var refusal = PeerException.of(PeerRefusal.STARTING, "");
    var dependent = CompletableFuture.failedFuture(refusal).thenApply(found -> found);
    assertEquals(
        refusal, assertThrows(PeerException.class, () -> BackupCalls.done(dependent, "failed")));
    var broken = CompletableFuture.failedFuture(new EOFException());
    assertThrows(IOException.class, () -> BackupCalls.done(broken, "failed"));
  }
}
