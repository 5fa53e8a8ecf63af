package coffer.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RecentSessionsTest {
  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
  private final RecentSessions sessions = new RecentSessions(now::get);

  private void pass(Duration time) {
    now.addAndGet(time.toNanos());
  }

  @Test
  void sessionsCountForFiveMinutes() {
    assertEquals(0, sessions.count());
    sessions.add();
    sessions.add();
    pass(Duration.ofMinutes(4));
    sessions.add();
    assertEquals(3, sessions.count());
    pass(Duration.ofSeconds(65));
    assertEquals(1, sessions.count());
    pass(Duration.ofHours(7));
    assertEquals(0, sessions.count());
    sessions.add();
    assertEquals(1, sessions.count());
  }
}
