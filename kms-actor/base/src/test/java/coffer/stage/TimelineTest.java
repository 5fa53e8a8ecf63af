package coffer.stage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.stage.Timeline.State;
import coffer.stage.Timeline.Time;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class TimelineTest {
  private static final Step DRIVE = Step.ofDrive("", "/mnt/a", "write");

  private long now = -500;
  private final Timeline timeline = new Timeline(() -> now);
  private final RequestScope scope = new RequestScope("id", timeline);

  private CompletableFuture<String> call(Step step) {
    var call = new CompletableFuture<String>();
    RequestScope.call(scope, () -> Span.begin(step).watch(call));
    return call;
  }

  @Test
  void parallelCallsCountOnceAndPausesNotAtAll() {
    var first = call(DRIVE);
    now += 10;
    var second = call(DRIVE);
    now += 20;
    second.complete("");
    now += 70;
    first.complete("");
    now += 1000;
    var third = call(DRIVE);
    now += 5;
    third.completeExceptionally(new IllegalStateException());
    assertEquals(List.of(new Time(DRIVE, 3, 1, 105, 100, State.DONE)), timeline.times());
  }

  @Test
  void callOutlastsTheAnswer() {
    var call = call(DRIVE);
    now += 10;
    timeline.answered();
    assertFalse(timeline.isQuietFor(0));
    assertEquals(List.of(new Time(DRIVE, 1, 0, 10, 10, State.UNFINISHED)), timeline.times());
    now += 290;
    call.complete("");
    assertTrue(timeline.isQuietFor(0));
    assertFalse(timeline.isQuietFor(1));
    assertEquals(List.of(new Time(DRIVE, 1, 0, 300, 300, State.OVERTAKEN)), timeline.times());
  }

  @Test
  void dependentsWorkForTheRequestAndSeeTheSameFailure() {
    var call = new CompletableFuture<String>();
    var failure = new IllegalStateException();
    var seen =
        RequestScope.call(scope, () -> Span.begin(Step.KMS).until(call))
            .handle((_, failed) -> List.of(failed, RequestScope.currentId()));
    call.completeExceptionally(failure);
    assertEquals(List.of(failure, "id"), seen.toCompletableFuture().join());
  }

  @Test
  void stepsAreLimited() {
    for (int peer = 0; peer < 1000; peer++) {
      call(Step.ofPeer("n" + peer, "chunks")).complete("");
    }
    assertEquals(256, timeline.times().size());
    assertTrue(timeline.isQuietFor(0));
  }

  @Test
  void requestThatIsNotTimedAllocatesNothing() {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    var call = new CompletableFuture<String>();
    int rounds = 100_000;
    long bytes =
        RequestScope.call(
            new RequestScope("id"),
            () -> {
              assertSame(call, Span.begin(Step.INDEX).until(call));
              long before = threads.getCurrentThreadAllocatedBytes();
              for (int round = 0; round < rounds; round++) {
                Span.begin(Step.AUTH).end();
                assertSame(call, Timeline.keep(Span.begin(Step.INDEX).until(call)));
                assertNull(Timeline.scope());
              }
              return threads.getCurrentThreadAllocatedBytes() - before;
            });
    assertTrue(bytes < rounds, bytes + " bytes");
  }
}
