package coffer.node.index.quota;

import static coffer.node.index.TwoGroups.ACCOUNT;
import static coffer.node.index.TwoGroups.bucket;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.ObjectIndex;
import coffer.node.index.TwoGroups;
import coffer.node.peer.placement.ChosenGroup.State;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Quota;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class DividedAccountsTest {
  private final TwoGroups groups = new TwoGroups();
  private final ObjectIndex index = groups.gateway();

  private static <R> R get(CompletionStage<R> stage) {
    return stage.toCompletableFuture().join();
  }

  private static Failure refusal(CompletionStage<?> stage) {
    var failed = assertThrows(CompletionException.class, () -> get(stage));
    return assertInstanceOf(StoreException.class, failed.getCause()).failure();
  }

  private Quotas knowing(String... listed) {
    return new Quotas(groups, Map.of(), _ -> "region", () -> List.of(listed));
  }

  @Test
  void accountWithAQuotaGetsNewBucketsOnceItsOlderOnesAreGone() {
    var quota = new Quota(Optional.of(10L), Optional.empty());
    index.quotas().start(() -> Map.of(ACCOUNT, quota));
    get(index.createBucket(bucket("old", 1)));
    groups.list(State.READY);
    assertEquals(Failure.INVALID_BUCKET_STATE, refusal(index.createBucket(bucket("new", 2))));
    assertEquals(Optional.empty(), get(index.findBucket("new")));

    get(index.deleteBucket(bucket("old", 1)));
    get(index.createBucket(bucket("new", 2)));
    assertTrue(get(index.findBucket("new")).isPresent());
  }

  @Test
  void quotaIsRefusedOnlyWithBucketsInBothGroups() {
    var quotas = knowing(GroupDirectory.OBJECTS);
    get(index.createBucket(bucket("old", 1)));
    groups.list(State.READY);
    get(quotas.requireExact(ACCOUNT));

    get(index.createBucket(bucket("new", 2)));
    assertEquals(Failure.INVALID_BUCKET_STATE, refusal(quotas.requireExact(ACCOUNT)));
    groups.silent.add(GroupDirectory.OBJECTS);
    assertEquals(Failure.UNAVAILABLE, refusal(quotas.requireExact(ACCOUNT)));

    get(index.deleteBucket(bucket("old", 1)));
    get(quotas.requireExact(ACCOUNT));
  }

  @Test
  void clusterWithoutIndexNodesAsksNobody() {
    get(knowing("zone/a").requireExact(ACCOUNT));
    assertEquals(List.of(), groups.asked);
  }
}
