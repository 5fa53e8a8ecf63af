package coffer.http.server.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.wire.Connection;
import coffer.policy.Principal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of when a transfer gives up its place and gets it back. The lane has memory for one. */
final class AdmittedTransferTest {
  private static final long MEMORY = 3 << 20;
  private static final long FAST = 100 << 20;

  private final AtomicLong now = new AtomicLong();
  private final Deque<Runnable> ticks = new ArrayDeque<>();
  private double cpuLoad;
  private final OverloadWatch watch = new OverloadWatch(now::get, () -> cpuLoad);
  private final Lane lane =
      new Lane(
          new Lane.Limits("large", 4, MEMORY, 100),
          new Lane.Scheduler(now::get, Runnable::run, ticks::add),
          watch);

  private record NewConnection() implements Connection {
    @Override
    public void admit(Principal caller) {}

    @Override
    public boolean isClosed() {
      return false;
    }

    @Override
    public int sendWindow(boolean bySpeed) {
      return bySpeed ? 64 << 10 : 512 << 10;
    }
  }

  private Entry enter() {
    return lane.enter(new Applicant("a", "b", 0, now.get(), new NewConnection()), MEMORY);
  }

  private AdmittedTransfer download() {
    var entry = enter();
    assertTrue(entry.admitted().isDone());
    var download = new AdmittedTransfer(lane, entry, true);
    download.progress(0, true);
    return download;
  }

  private void run(AdmittedTransfer transfer, long bytesPerSecond, int millis) {
    for (int passed = 0; passed < millis; passed += 50) {
      now.addAndGet(Duration.ofMillis(50).toNanos());
      transfer.progress(bytesPerSecond / 20, true);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, false, 0, true",
    "64000, true, 1, true",
    "3000000, false, 0, false",
    "3000000, true, 0, true",
    "3000000, true, 1, false",
    "20000000, true, 0, false"
  })
  void clientIsSlowByItsRateAndByWhatOthersWouldGain(
      long rate, boolean contended, double cpu, boolean slow) {
    cpuLoad = cpu;
    watch.measure();
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    watch.measure();
    var download = download();
    var released = new AtomicInteger();
    download.onSlow(released::incrementAndGet);
    var next = contended ? Optional.of(enter()) : Optional.<Entry>empty();
    run(download, rate, 4_000);
    assertEquals(slow, download.isSlow());
    assertEquals(slow ? 1 : 0, released.get());
    next.ifPresent(entry -> assertEquals(slow, entry.admitted().isDone()));
  }

  @Test
  void transferThatIsKeptSlowHasNoPlaceAtAnySpeed() {
    var download = download();
    download.keepSlow();
    run(download, FAST, 50);
    for (int check = 0; check < 20; check++) {
      assertTrue(download.isSlow());
      run(download, FAST, 50);
    }
    assertTrue(enter().admitted().isDone());
  }

  @Test
  void pauseOfTheNodeOrTheStoreMakesNoClientSlow() {
    var download = download();
    for (int pause = 0; pause < 5; pause++) {
      now.addAndGet(Duration.ofSeconds(5).toNanos());
      download.progress(0, false);
    }
    assertFalse(download.isSlow());
  }

  @Test
  void transferThatCannotReleaseItsMemoryKeepsItsPlace() {
    var download = download();
    download.keepAdmitted();
    run(download, 0, 1_000);
    assertEquals(1, lane.state().running());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void clientThatSpeedsUpGoesAheadOfNewRequestsUnlessItEnds(boolean ends) {
    var download = download();
    run(download, 0, 300);
    var other = download();
    var next = enter();
    run(download, FAST, 500);
    assertFalse(download.returned().isDone());
    if (ends) {
      download.leave();
    }
    other.leave();
    assertEquals(ends, download.isSlow());
    assertEquals(ends, next.admitted().isDone());
    assertEquals(List.of(1, 0), List.of(lane.state().running(), lane.state().slow()));
  }

  @Test
  void transferThatFindsNoPlaceAgainIsNotRefused() {
    var download = download();
    run(download, 0, 300);
    download();
    run(download, FAST, 21_000);
    ticks.remove().run();
    assertTrue(download.returned().isDone());
    assertEquals(1, lane.state().slow());
    assertEquals(0, lane.state().refused());
  }

  @Test
  void amongManySlowClientsANewOneMustShowItsSpeed() {
    for (int slow = 0; slow < AdmittedTransfer.SLOW_CROWD; slow++) {
      run(download(), 0, 300);
    }
    run(download(), 0, 50);
    var fast = download();
    assertTrue(fast.isSlow());
    assertEquals(64 << 10, fast.pieceBytes());
    run(fast, FAST, 50);
    assertFalse(fast.isSlow());
  }

  @Test
  void amongManySlowClientsOneThatLagsLetsTheNextRequestIn() {
    lane.countSlow(AdmittedTransfer.SLOW_CROWD);
    var applicant = new Applicant("a", "b", 0, now.get(), new NewConnection());
    var entries = IntStream.range(0, 6).mapToObj(_ -> lane.enter(applicant, 1)).toList();
    var upload = new AdmittedTransfer(lane, entries.getFirst(), false);
    upload.progress(0, true);
    assertEquals(2, lane.state().waiting());
    run(upload, 64_000, 50);
    assertFalse(upload.isSlow());
    assertEquals(1, lane.state().waiting());
    upload.leave();
    assertEquals(4, lane.state().running());
  }
}
