package coffer.http.s3.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.admission.HeldBuckets;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.fakes.Samples;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RuleParsingTest {
  private static final int LONG = 100_000;

  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

  /** One account has room for two long buckets. */
  private final RuleParsing parsing = new RuleParsing(_ -> waiting::add, new HeldBuckets(9 * LONG));

  private final BucketDocument<Integer> numbers =
      new BucketDocument<>(Bucket::lifecycle, text -> Integer.parseInt(text.strip()));

  private static Bucket bucket(String account, String text, int length) {
    var of = Samples.bucket("rules").withLifecycle(Optional.of(text + " ".repeat(length)));
    return new Bucket(
        of.name(),
        of.kind(),
        of.id(),
        account,
        of.region(),
        of.zone(),
        of.locationType(),
        of.created(),
        of.configuration(),
        of.version());
  }

  private CompletableFuture<Optional<Integer>> read(Bucket bucket) {
    return parsing.of(numbers, bucket).toCompletableFuture();
  }

  private void assertRefused(Bucket bucket) {
    assertEquals(S3Error.SlowDown, S3Errors.forClient(read(bucket).exceptionNow()).error());
  }

  @Test
  void requestsForOneBucketShareItsRoomAndItsParsing() {
    var bucket = bucket("a", "1", LONG);
    var first = read(bucket);
    for (int request = 0; request < 10; request++) {
      assertFalse(read(bucket).isDone());
    }

    waiting.remove().run();
    assertEquals(Optional.of(1), first.resultNow());
    assertEquals(Optional.of(1), read(bucket("a", "1", LONG)).resultNow());
    assertTrue(waiting.isEmpty());
  }

  @Test
  void backlogRefusesOnlyTheLongDocumentsOfItsAccount() {
    assertFalse(read(bucket("a", "1", LONG)).isDone());
    assertFalse(read(bucket("a", "2", LONG)).isDone());
    assertRefused(bucket("a", "3", LONG));

    assertEquals(Optional.of(4), read(bucket("a", "4", 10)).resultNow());
    assertFalse(read(bucket("b", "5", LONG)).isDone());
  }

  @Test
  void bucketAboveItsShareIsServedAloneAndFailureGivesItsRoomBack() {
    var failing = read(bucket("a", "no number", 5 * LONG));
    assertRefused(bucket("a", "1", 5 * LONG));

    waiting.remove().run();
    assertTrue(failing.isCompletedExceptionally());
    assertFalse(read(bucket("a", "1", 5 * LONG)).isDone());
  }
}
