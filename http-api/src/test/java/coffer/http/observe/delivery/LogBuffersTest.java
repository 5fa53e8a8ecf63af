package coffer.http.observe.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.observe.delivery.LogBuffers.Source;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogBuffersTest {
  private static final Source SOURCE = new Source("b", "0", "", LocalDate.EPOCH);

  @Test
  void undeliveredLinesCountAgainstTheLimit() {
    var buffers = new LogBuffers(8, 10);
    assertTrue(buffers.add(SOURCE, "123"));
    assertTrue(buffers.takeFull(SOURCE, Instant.EPOCH).isEmpty());
    assertTrue(buffers.add(SOURCE, "456"));
    assertFalse(buffers.add(SOURCE, "789"));
    var full = buffers.takeFull(SOURCE, Instant.EPOCH).orElseThrow();
    assertEquals("123\n456\n", new String(full.lines()));
    assertFalse(buffers.add(SOURCE, "789"));
    buffers.delivered(full);
    assertTrue(buffers.add(SOURCE, "789"));
  }

  @Test
  void failedLinesStayUntilTheirRoomIsNeeded() {
    var buffers = new LogBuffers(4, 10);
    for (var line : List.of("old", "mid")) {
      buffers.add(SOURCE, line);
      buffers.failed(buffers.takeFull(SOURCE, Instant.EPOCH).orElseThrow());
    }
    assertEquals(2, buffers.failedRecords());
    assertTrue(buffers.add(SOURCE, "new"));
    assertEquals(1, buffers.displacedRecords());
    assertEquals(
        List.of("mid\n", "new\n"),
        buffers.takeAll(Instant.EPOCH).stream().map(batch -> new String(batch.lines())).toList());
  }
}
