package coffer.http.server.socket;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AcceptPaceTest {
  private static final Duration QUEUE_TIME = Duration.ofSeconds(7);

  private record Served(long nanos, int largestBurst) {}

  private static Served serve(int connections, int turnMillis, int eachMillis) {
    long now = 0;
    int largest = 0;
    var pace = new AcceptPace(QUEUE_TIME, now);
    int waiting = connections;
    while (waiting > 0) {
      now += MILLISECONDS.toNanos(turnMillis);
      pace.beginBurst(now, waiting);
      int served = 0;
      do {
        now += MILLISECONDS.toNanos(eachMillis);
        served++;
      } while (served < waiting && !pace.endsBurst(now, served));
      waiting -= served;
      largest = Math.max(largest, served);
    }
    return new Served(now, largest);
  }

  @ParameterizedTest
  @CsvSource({"186, 1000, 12", "1000, 200, 5", "40, 1000, 30"})
  void starvedNodeServesItsQueueInTimeButNotAtOnce(
      int connections, int turnMillis, int eachMillis) {
    var served = serve(connections, turnMillis, eachMillis);
    long lastTurn = MILLISECONDS.toNanos(turnMillis + (long) eachMillis * served.largestBurst());
    assertTrue(served.nanos() <= QUEUE_TIME.toNanos() + lastTurn, served::toString);
    assertTrue(served.largestBurst() <= connections / 4, served::toString);
  }

  @Test
  void burstsStayShortWhileTurnsAreFrequent() {
    assertEquals(10, serve(1000, 50, 1).largestBurst());
  }
}
