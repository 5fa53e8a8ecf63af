package coffer.node.index.row;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.record.Samples;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The row of an object that has no header at all. */
final class HeaderlessObjectTest {
  @Test
  void itIsDecoded() {
    var object = Samples.object("k", "e", Samples.extent(1, 3, 1, Samples.inline("x")));
    var encoded = ObjectRow.of(object).withHeaders(Map.of()).encode();
    assertEquals(Map.of(), ObjectRow.decode("k", encoded).info().headers());
  }
}
