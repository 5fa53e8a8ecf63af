package coffer.worker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.stage.Backoff;
import coffer.worker.WorkerStatus.State;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class WorkersTest {
  private static final Duration SOON = Duration.ofMillis(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private final Workers workers = new Workers();
  private final Semaphore begun = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);
  private final AtomicInteger runs = new AtomicInteger();

  @AfterEach
  void stop() {
    mayEnd.release(100);
    workers.close();
  }

  private WorkerStatus await(Predicate<WorkerStatus> condition) throws InterruptedException {
    while (true) {
      var status = workers.status().getFirst();
      if (condition.test(status)) {
        return status;
      }
      Thread.sleep(1);
    }
  }

  private void hang() {
    runs.incrementAndGet();
    begun.release();
    mayEnd.acquireUninterruptibly();
  }

  @Test
  void pausesDoubleUpToTheLongest() {
    var backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));
    assertEquals(
        List.of(1L, 2L, 4L, 5L, 5L),
        IntStream.of(0, 1, 2, 3, Integer.MAX_VALUE)
            .mapToObj(before -> backoff.pause(before).toSeconds())
            .toList());
    assertEquals(backoff.first(), backoff.after(Duration.ZERO));
    assertEquals(backoff.pause(2), backoff.after(backoff.pause(1)));
    assertEquals(backoff.longest(), backoff.after(backoff.pause(2)));
  }

  @Test
  void noFailureEndsAWorker() throws InterruptedException {
    workers.every(
        SOON,
        "failing",
        () -> {
          switch (runs.incrementAndGet()) {
            case 1 -> throw new IOException("full");
            case 2 -> throw new StackOverflowError();
            case 3 -> Thread.currentThread().interrupt();
            default -> begun.release();
          }
        });
    assertTrue(begun.tryAcquire(2, 20, SECONDS));
  }

  @Test
  void failuresBackOffUntilASuccess() throws InterruptedException {
    var worker =
        workers
            .onDemand(
                "upload",
                () -> {
                  Worker.recordPosition("page " + runs.incrementAndGet());
                  if (runs.get() < 3) {
                    throw new IOException("attempt " + runs);
                  }
                })
            .retrying(new Backoff(HOUR, HOUR.multipliedBy(8)));
    assertNull(workers.status().getFirst().lastRunAt());
    for (int errors : List.of(1, 2)) {
      worker.wake();
      var status = await(now -> now.errors() == errors && now.state() == State.RETRYING);
      var pause =
          Duration.ofMillis(
              Objects.requireNonNull(status.nextRunAt()) - System.currentTimeMillis());
      assertEquals(errors, pause.plusMinutes(1).toHours());
    }
    worker.wake();
    var status = await(now -> now.state() == State.IDLE);
    assertEquals(0, status.errors());
    assertEquals("attempt 2", status.lastError());
    assertEquals("page 3", status.position());
    assertNotNull(status.lastRunAt());
    assertNull(status.nextRunAt());
    assertTrue(worker.awaitEnd(HOUR), "an idle worker has no thread");
  }

  @Test
  void lastErrorIsOneShortLineWithOnlyTheHostsOfUrls() throws InterruptedException {
    var text = "https://me:pass@a.test:81/token?key=1 and http://b.test?key=2\n" + "x".repeat(999);
    workers
        .onDemand(
            "post",
            () -> {
              throw new IOException(text);
            })
        .wake();
    var error = Objects.requireNonNull(await(now -> now.errors() > 0).lastError());
    assertTrue(error.startsWith("https://a.test:81 and http://b.test xx"), error);
    assertEquals(300, error.length());
  }

  @Test
  void wakesDuringARunCauseOneMoreRun() throws InterruptedException {
    var worker = workers.onDemand("review", this::hang);
    worker.wake();
    begun.acquire();
    worker.wake();
    worker.wake();
    worker.wakeIn(HOUR);
    mayEnd.release(100);
    assertTrue(worker.awaitEnd(HOUR));
    assertEquals(2, runs.get());
  }

  @Test
  void workerThatHangsHoldsUpNeitherOthersNorTheirStop() throws InterruptedException {
    var hung = workers.every(SOON, "drive", this::hang);
    begun.acquire();
    try (var group = workers.group()) {
      group.every(SOON, "other", begun::release);
      begun.acquire(3);
      assertEquals(2, workers.status().size());
    }
    assertEquals(List.of(State.RUNNING), states());
    hung.close();
    assertFalse(hung.awaitEnd(SOON));
    assertEquals(List.of(State.STOPPING), states());
    mayEnd.release();
    assertTrue(hung.awaitEnd(HOUR));
    hung.wake();
    assertEquals(List.of(), states());
    assertEquals(1, runs.get());
  }

  @Test
  void failuresThatARunSurvivesCountOnceAndKeepItsPause() {
    var worker =
        workers.every(
            HOUR,
            "buckets",
            () -> {
              if (runs.incrementAndGet() < 3) {
                Worker.recordPosition("bucket b");
                Worker.survive(
                    () -> {
                      throw new IOException("a is full");
                    });
                Worker.recordFailure(new IOException("b is full"));
              }
            });
    worker.runNow(HOUR);
    worker.runNow(HOUR);
    var status = workers.status().getFirst();
    assertEquals(2, status.errors());
    assertEquals("b is full", status.lastError());
    assertEquals("bucket b", status.position());
    worker.runNow(HOUR);
    assertEquals(0, workers.status().getFirst().errors());
    assertNull(workers.status().getFirst().position());
  }

  @Test
  void workerThatIsDoneLeavesTheList() {
    var worker = workers.once("review", runs::incrementAndGet);
    worker.runNow(HOUR);
    assertTrue(worker.awaitEnd(HOUR));
    worker.runNow(HOUR);
    assertEquals(1, runs.get());
    assertEquals(List.of(), states());
  }

  @Test
  void lastTaskIsNotInterrupted() throws InterruptedException {
    var interrupted = new CompletableFuture<Boolean>();
    var worker =
        workers
            .every(SOON, "scrub", this::hang)
            .atStop(() -> interrupted.complete(Thread.interrupted()));
    begun.acquire();
    worker.runNow(SOON);
    worker.close();
    mayEnd.release();
    assertFalse(interrupted.join());
  }

  private List<State> states() {
    return workers.status().stream().map(WorkerStatus::state).toList();
  }

  @Test
  void closeInterruptsAndStopDoesNot() throws InterruptedException {
    for (boolean closes : List.of(true, false)) {
      var interrupted = new CompletableFuture<Boolean>();
      var worker =
          workers.every(
              SOON,
              "write",
              () -> {
                hang();
                interrupted.complete(Thread.interrupted());
              });
      begun.acquire();
      if (closes) {
        worker.close();
      } else {
        worker.stop();
      }
      mayEnd.release();
      assertEquals(closes, interrupted.join());
    }
  }
}
