package coffer.kms.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.KeyRing.Row;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RingRowsTest {
  private static final byte[] VALUE = {};

  private static byte[] bytes(String id) {
    return id.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void agreesWithASortedMapAndLeavesEarlierVersionsAlone() {
    var random = new Random(1);
    var model = new TreeMap<String, Row>();
    var rows = RingRows.<Row>empty();
    for (int step = 0; step < 5_000; step++) {
      var id = Integer.toString(random.nextInt(300));
      var key = bytes(id);
      var before = rows;
      var row = new Row(id, step, VALUE);
      boolean put = random.nextInt(3) > 0;
      var old = put ? model.put(id, row) : model.remove(id);
      rows = put ? rows.with(key, row) : rows.without(key);
      assertEquals(Optional.ofNullable(old), before.find(key));
      assertEquals(Optional.ofNullable(model.get(id)), rows.find(key));
      var prefix = id.substring(0, 1);
      var from = bytes(prefix);
      assertEquals(
          List.copyOf(model.subMap(prefix, prefix + "~").values()),
          rows.range(from, bytes(prefix + "~")));
      var rest = List.copyOf(model.subMap(id, prefix + "~").values());
      assertEquals(rest, rows.stream(key, bytes(prefix + "~")).toList());
      assertEquals(rest.size(), rows.count(key, bytes(prefix + "~")));
    }
  }

  /** A change copies a few paths. The expected depth is about 40. */
  @Test
  void rowsInKeyOrderMakeNoLongPath() {
    var rows = RingRows.<Row>empty();
    for (int i = 100_000; i < 150_000; i++) {
      rows = rows.with(bytes("user/" + i), new Row("user/" + i, 1, VALUE));
    }
    assertTrue(rows.depth() < 100, "depth " + rows.depth());
  }
}
