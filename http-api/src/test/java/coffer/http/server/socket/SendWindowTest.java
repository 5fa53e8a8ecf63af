package coffer.http.server.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class SendWindowTest {
  private final AtomicLong now = new AtomicLong();
  private final AtomicLong budget = new AtomicLong(400_000);
  private final SendWindow window = new SendWindow(budget, now::get);

  @Test
  void windowFollowsTheRecentSpeed() {
    assertEquals(SendWindow.BYTES_MAX, window.bytes(false));
    assertEquals(SendWindow.BYTES_MIN, window.bytes(true));
    window.sent(16 << 20);
    assertEquals(SendWindow.BYTES_MAX, window.bytes(true));
    now.addAndGet(Duration.ofSeconds(2).toNanos());
    assertEquals(SendWindow.BYTES_MAX / 2, window.bytes(true));
    now.addAndGet(Duration.ofSeconds(126).toNanos());
    assertEquals(SendWindow.BYTES_MIN, window.bytes(true));
  }

  @Test
  void allWindowsAreSmallWhileStalledConnectionsFillTheBudget() {
    var stalled = new SendWindow(budget, now::get);
    stalled.holds(SendWindow.BYTES_MAX);
    assertEquals(SendWindow.BYTES_MIN, window.bytes(false));
    stalled.sent(0);
    assertEquals(400_000, budget.get());
    assertEquals(SendWindow.BYTES_MAX, window.bytes(false));
  }
}
