package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LongAnswersTest {
  private final AtomicLong now = new AtomicLong();
  private final LongAnswers answers = new LongAnswers(100, now::get);
  private final List<String> closed = new ArrayList<>();

  @Test
  void answerIsRefusedWhileOthersHaveJustBegun() {
    var first = hold("first", 60).orElseThrow();
    assertTrue(hold("second", 60).isEmpty());
    first.release();
    assertTrue(hold("third", 500).isPresent());
    assertEquals(List.of(), closed);
  }

  @Test
  void oldestStalledClientsMakeJustEnoughRoom() {
    var first = hold("first", 40).orElseThrow();
    assertTrue(hold("second", 40).isPresent());
    now.addAndGet(Duration.ofSeconds(6).toNanos());
    assertTrue(hold("third", 60).isPresent());
    assertEquals(List.of("first"), closed);
    first.release();
    assertTrue(hold("fourth", 41).isEmpty());
  }

  private Optional<LongAnswers.Held> hold(String name, int length) {
    return answers.hold(length, () -> closed.add(name));
  }
}
