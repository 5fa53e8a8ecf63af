package coffer.node.storage.write;

import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.peer.placement.Scope;
import coffer.node.storage.MemoryCluster;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a writer knows of each blob that it has acknowledged without all its pieces. */
final class ShortWritesTest {
  private static final Set<Scope> REGION = Set.of(new Scope.Region());

  private final MemoryCluster cluster = new MemoryCluster(3, 1, 3).coded("5+4");
  private final ShortWrites writes = cluster.node(0).blobs.shortWrites();

  @ParameterizedTest
  @ValueSource(longs = {20_000, CHUNK, 5L * CHUNK})
  void wholeWriteLowersNothing(long length) {
    cluster.transfers.write(length);

    get(writes.settled());
    cluster.pass(ShortWrites.TRAILING_MAX);
    assertEquals(Set.of(), writes.scopes());
  }

  @ParameterizedTest
  @ValueSource(longs = {20_000, CHUNK, 5L * CHUNK})
  void writeWithoutANodeCountsFromItsAcknowledgement(long length) {
    cluster.node(2).down = true;
    cluster.transfers.write(length);

    assertEquals(REGION, writes.scopes());
    cluster.pass(ShortWrites.REMEMBERED);
    assertEquals(Set.of(), writes.scopes());
  }

  @Test
  void shardThatMissesItsDriveCounts() {
    cluster.node(2).hangs = path -> path.contains("050408/");
    var upload = cluster.transfers.upload(cluster.node(0), 3L * CHUNK);
    var whenAcknowledged = upload.thenApply(_ -> writes.scopes());
    cluster.pass(Stragglers.PATIENCE.multipliedBy(2));

    assertEquals(REGION, get(whenAcknowledged));
  }

  @Test
  void copyThatTrailsHoldsUpTheStatusAndCountsUntilItArrives() {
    cluster.node(2).hangs = path -> path.contains("write/");
    cluster.transfers.write(20_000);

    assertEquals(Set.of(), writes.scopes());
    cluster.pass(ShortWrites.TRAILING_MAX);
    assertEquals(REGION, writes.scopes());
    var settled = writes.settled().toCompletableFuture();
    assertFalse(settled.isDone());

    cluster.node(2).resume();
    get(settled);
    assertEquals(Set.of(), writes.scopes());
  }
}
