package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParsedDocumentsTest {
  private final AtomicInteger parses = new AtomicInteger();
  private final ParsedDocuments<Integer> lengths =
      new ParsedDocuments<>(
          text -> {
            parses.incrementAndGet();
            return text.length();
          });

  @Test
  void concurrentRequestsParseADocumentOnce() {
    assertEquals(4000, IntStream.range(0, 1000).parallel().map(_ -> lengths.of("<a/>")).sum());
    assertEquals(1, parses.get());
  }

  @Test
  void kindsDoNotShareTheirResults() {
    assertEquals(4, lengths.of("same"));
    assertEquals("same", new ParsedDocuments<>(String::strip).of("same"));
  }

  @Test
  void aDocumentAboveTheBoundIsNotKept() {
    var text = ",".repeat((int) (Runtime.getRuntime().maxMemory() / 32 / 64));
    lengths.of(text);
    lengths.of(text);
    assertEquals(2, parses.get());
  }

  @Test
  void twoLifecycleConfigurationsOfAMegabyteFitOnASmallNode() {
    var rule =
        "<Rule><ID>1</ID><Status>Enabled</Status><Filter><Prefix>%s</Prefix></Filter>"
                .formatted("x".repeat(880))
            + "<Expiration><Days>30</Days></Expiration></Rule>";
    long bytes = ParsedDocuments.bytes(rule.repeat(1000));
    assertTrue(bytes > 2_000_000 && bytes < (192L << 20) / 64, "estimate " + bytes);
  }
}
