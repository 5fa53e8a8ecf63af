package coffer.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows that the check of the sweep can fail. */
final class SweptBlobsTest {
  @Test
  void onlyASweptBlobOfAnObjectIsReported() {
    var swept = new SweptBlobs();
    swept.add("orphan", "node1");
    swept.add("named", "node2");

    assertEquals(List.of(), swept.among(List.of("kept")));
    assertEquals(List.of("named was deleted by node2"), swept.among(List.of("kept", "named")));
  }
}
