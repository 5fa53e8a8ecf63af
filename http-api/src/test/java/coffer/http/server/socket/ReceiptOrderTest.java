package coffer.http.server.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** Tests which elements get a receipt, and that a connection keeps no others. */
final class ReceiptOrderTest {
  private final SendReceipts receipts = new SendReceipts();
  private final List<String> received = new ArrayList<>();

  private ByteString announce(String text) {
    var element = ByteString.fromString(text);
    receipts.whenSent(element, () -> received.add(text));
    return element;
  }

  @Test
  void elementsThatWereSkippedAreForgotten() {
    var first = announce("first");
    var second = announce("second");
    var third = announce("third");
    List.of(second, third, first).forEach(element -> receipts.take(element).run());
    assertEquals(List.of("second", "third"), received);
  }

  @Test
  void copyGetsNoReceiptAndEndsTheWaitForItsOriginal() {
    var original = announce("piece");
    receipts.take(ByteString.fromString("piece")).run();
    receipts.take(original).run();
    assertEquals(List.of(), received);
  }
}
