package coffer.http.s3.operation.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.Samples;
import coffer.store.bucket.Bucket;
import coffer.store.object.LifecycleRules;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class RuleParsingTest {
  private static final int ROOM = 300_000;

  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private final RuleParsing parsing = new RuleParsing(_ -> waiting::add, new Semaphore(ROOM));

  private static Bucket bucket(String name, int length) {
    return Samples.bucket(name).withLifecycle(Optional.of(name + " ".repeat(length)));
  }

  private CompletableFuture<LifecycleRules> read(Bucket bucket) {
    return parsing.using(bucket, () -> LifecycleRules.of(bucket)).toCompletableFuture();
  }

  @Test
  void onlyLongRulesThatAreNotParsedWaitAndOnlyWhileThereIsRoom() {
    assertTrue(read(bucket("short", 10)).isDone());
    var first = read(bucket("first", 200_000));
    assertFalse(first.isDone());
    assertTrue(read(bucket("second", 200_000)).isDone());

    waiting.remove().run();
    assertTrue(first.isDone());
    assertEquals(ROOM, parsing.room().availablePermits());
    assertTrue(read(bucket("first", 200_000)).isDone());
  }

  @Test
  void failureGivesItsRoomBack() {
    var failed = parsing.using(bucket("failing", 200_000), () -> waiting.remove());
    waiting.remove().run();
    assertTrue(failed.toCompletableFuture().isCompletedExceptionally());
    assertEquals(ROOM, parsing.room().availablePermits());
  }
}
