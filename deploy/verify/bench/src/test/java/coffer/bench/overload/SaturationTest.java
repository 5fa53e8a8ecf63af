package coffer.bench.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class SaturationTest {
  @Test
  void findsTheFewestConnectionsNearTheBestRate() throws Exception {
    var found = Saturation.find(3, connections -> Math.min(connections, 12) + connections / 100.0);
    assertEquals(new Saturation(12, 48), found);
  }

  @Test
  void goesOnAfterOneBadStep() throws Exception {
    var found =
        Saturation.find(1, connections -> connections == 2 ? 0.5 : Math.min(connections, 8));
    assertEquals(new Saturation(8, 8), found);
  }

  @Test
  void endsForAStoreThatAlwaysGainsOrNeverAnswers() throws Exception {
    assertEquals(new Saturation(128, 128), Saturation.find(1, connections -> connections));
    assertEquals(new Saturation(3, 3), Saturation.find(3, connections -> 0));
  }
}
