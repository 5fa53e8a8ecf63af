package coffer.store.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.fixture.Unreachable;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.Outboxes;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class ReplicationsTest {
  @Test
  void nodeThatCannotCatchUpReportsNoLag() {
    var behind = new StoreException(Failure.UNAVAILABLE);
    var replications =
        new Replications(
            "node",
            Unreachable.of(Outboxes.class),
            null,
            null,
            null,
            null,
            () -> CompletableFuture.failedStage(behind),
            InstantSource.system());
    var rule =
        new ReplicationRule(
            "all",
            true,
            1,
            "",
            Map.of(),
            true,
            new Destination("far", "copy"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    var lags = replications.lags(null, List.of(rule)).toCompletableFuture();
    assertEquals(behind, assertThrows(CompletionException.class, lags::join).getCause());
  }
}
