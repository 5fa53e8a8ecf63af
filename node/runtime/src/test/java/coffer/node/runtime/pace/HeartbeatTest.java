package coffer.node.runtime.pace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class HeartbeatTest {
  @Test
  void oneSentencePassesEveryTenSeconds() {
    var said = new ArrayList<String>();
    var second = new AtomicLong();
    var heartbeat =
        new Heartbeat(
            said::add, Duration.ofSeconds(10), () -> TimeUnit.SECONDS.toNanos(second.get()));

    while (second.incrementAndGet() < 30) {
      heartbeat.offer(second::toString);
    }

    assertEquals(List.of("10", "20"), said);
  }
}
