package coffer.bench.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of the growth run with real objects. */
final class ObjectGrowthTest {
  @Test
  @Tag("slow")
  void everyStepRunsAndHasItsFigure(@TempDir Path folder) throws Exception {
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, StandardCharsets.UTF_8);

    assertTrue(ObjectGrowth.run(Path.of("../../bin/coffer"), folder, List.of(1_500L), out));

    var table = printed.toString(StandardCharsets.UTF_8);
    assertTrue(table.contains(Figure.OBJECT_RESTORE.label), table);
    assertFalse(table.contains("NaN"), table);
  }

  @Test
  void aListingNeedsEachKeyOnceAndInOrder() throws IOException {
    var keys = IntStream.range(0, 3).mapToObj(MixedObjects::key).sorted().toList();

    check(3, keys);
    assertThrows(IOException.class, () -> check(4, keys));
    assertThrows(IOException.class, () -> check(2, keys));
    assertThrows(IOException.class, () -> check(3, keys.reversed()));
    assertThrows(IOException.class, () -> check(3, List.of(keys.get(0), keys.get(0), keys.get(2))));
  }

  private static void check(int count, List<String> keys) throws IOException {
    var listing = new MixedObjects.Listing(count);
    for (var key : keys) {
      listing.add("<Contents><Key>" + key + "</Key></Contents>");
    }
    listing.requireComplete();
  }
}
