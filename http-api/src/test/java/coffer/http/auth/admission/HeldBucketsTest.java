package coffer.http.auth.admission;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeldBucketsTest {
  private static final int LONG = 100_000;

  /** One account has room for two long buckets. */
  private final HeldBuckets room = new HeldBuckets(9 * LONG);

  private static Bucket bucket(String account, String name, int length) {
    var of = Samples.bucket(name).withLifecycle(Optional.of(name + " ".repeat(length)));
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

  private static String rules(Bucket bucket) {
    return bucket.lifecycle().orElseThrow();
  }

  private HeldBuckets.Hold hold(Bucket bucket) {
    var hold = room.hold();
    hold.add(bucket);
    return hold;
  }

  private void assertRefused(Bucket bucket) {
    assertTrue(RateRefusal.is(assertThrows(S3Exception.class, () -> hold(bucket))));
  }

  @Test
  void rulesCountOnceForAllRevisionsUntilTheLastIsReleased() {
    var first = bucket("a", "one", LONG);
    var holds = List.of(hold(first), hold(bucket("a", "one", LONG).withPolicy(Optional.of("{}"))));
    hold(bucket("a", "two", LONG));
    assertSame(rules(first), rules(room.shared(bucket("a", "one", LONG))));

    holds.getFirst().release();
    holds.getFirst().release();
    assertRefused(bucket("a", "three", LONG));

    holds.getLast().release();
    hold(bucket("a", "three", LONG));
    assertNotSame(rules(first), rules(room.shared(bucket("a", "one", LONG))));
  }

  @Test
  void eachOwnerGetsABucketUntilTheRoomIsFull() {
    hold(bucket("a", "one", 3 * LONG));
    assertRefused(bucket("a", "two", LONG));
    hold(bucket("b", "three", 2 * LONG));
    assertRefused(bucket("c", "four", LONG));

    hold(bucket("c", "short", 4000));
  }

  @Test
  void bucketThatIsFoundAfterTheResponseIsNotHeld() {
    var ended = room.hold();
    ended.untilSent(S3Response.empty(200));
    ended.add(bucket("a", "one", 5 * LONG));

    hold(bucket("b", "two", LONG));
  }
}
