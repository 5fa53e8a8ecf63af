package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class BucketListsTest {
  private static final List<String> ZONES = List.of("zone/near", "zone/far");
  private static final IndexCall.ListBuckets CALL = new IndexCall.ListBuckets("account", "", 10);

  /** Each zone has one bucket, and the far one takes this long to answer. */
  private static IndexCalls withDelay(Duration delay) {
    return (group, _, deadline) ->
        group.equals("zone/far") && delay.compareTo(deadline) > 0
            ? CompletableFuture.failedStage(new StoreException(Failure.UNAVAILABLE))
            : CompletableFuture.completedStage(
                new IndexReply.Buckets(List.of(SampleBucket.BUCKET)));
  }

  @Test
  void onlyACompleteListWaitsForAnElection() {
    var calls = withDelay(Duration.ofSeconds(5));
    assertEquals(2, BucketLists.complete(calls, ZONES, CALL).toCompletableFuture().join().size());
    assertEquals(1, BucketLists.of(calls, ZONES, CALL).toCompletableFuture().join().size());
  }

  @Test
  void completeListFailsWithTheNameOfALostZone() {
    var list = BucketLists.complete(withDelay(Duration.ofDays(1)), ZONES, CALL);
    var failed = assertThrows(CompletionException.class, list.toCompletableFuture()::join);
    var refusal = assertInstanceOf(StoreException.class, failed.getCause());
    assertEquals(Failure.UNAVAILABLE, refusal.failure());
    assertTrue(String.valueOf(refusal.getMessage()).contains("zone far does not answer"));
  }
}
