package coffer.rig.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class OutagesTest {
  /** Its first outage is a cut, within two seconds. */
  private static final long SEED = 4;

  @Test
  void kindWithoutATurnIsMissing() throws Exception {
    var stop = new CountDownLatch(1);
    Outages.Outage outage = () -> () -> {};
    var outages = new Outages(Map.of("cut", outage, "kill", outage), SEED, _ -> stop.countDown());
    outages.run(stop);
    assertEquals(List.of("cut"), outages.made());
    assertEquals(List.of("kill"), outages.missing());
  }
}
