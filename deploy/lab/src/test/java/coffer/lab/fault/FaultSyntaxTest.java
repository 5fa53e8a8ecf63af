package coffer.lab.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FaultSyntaxTest {
  private final FaultSyntax syntax = new FaultSyntax(new Topology(3, 1));

  @Test
  void readsFaultAndDuration() {
    assertEquals(
        new Injection(
            new Fault.ZoneDown(new ZoneName("zone1-az1")), Optional.of(Duration.ofSeconds(30))),
        syntax.parse("zone-down zone1-az1 for 30s"));
    assertEquals(
        new Injection(
            new Fault.ClockJump(new NodeId(2, 1), Duration.ofMinutes(-10)), Optional.empty()),
        syntax.parse(" clock-jump  z2n1 -10m "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node-killed z1n1 for 30s",
        "node-paused z3n1",
        "node-restarted z1n1",
        "zone-down zone3-az1 for 5m",
        "zone-cut-off all for 1500ms",
        "zone-one-way zone2-az1",
        "zone-latency zone2-az1 80ms",
        "zone-latency all 80ms 20ms for 1h",
        "zone-loss zone2-az1 2.5%",
        "zone-bandwidth zone2-az1 512KiB/s",
        "target-down thumbnails for 1m",
        "site-cut-off second",
        "kms-slow 2s",
        "kms-down for 10s",
        "key-disabled alias/app",
        "key-pending-deletion 1234abcd-12ab-34cd-56ef-1234567890ab",
        "disk-slow z1n1 50ms",
        "disk-full z1n1",
        "disk-damaged z1n1",
        "clock-jump z1n1 +1h"
      })
  void textIsReadBack(String text) {
    assertEquals(text, syntax.parse(text).toString());
  }

  @Test
  void drivesAreThoseBesideTheDataFolder() {
    var withDrives = new FaultSyntax(new Topology(3, 1, 3));
    for (var text :
        List.of(
            "drive-gone z1n1d2 for 5s",
            "drive-hung z3n1d3",
            "drive-slow z2n1d1 300ms",
            "drives-swapped z1n1d2 z2n1d3")) {
      assertEquals(text, withDrives.parse(text).toString());
    }
    for (var text :
        List.of("drive-lost z1n1d1", "drive-full z1n1d4", "drives-swapped z1n1d2 z1n1d3")) {
      assertThrows(IllegalArgumentException.class, () -> withDrives.parse(text));
    }
    var refusal =
        assertThrows(IllegalArgumentException.class, () -> syntax.parse("drive-gone z1n1d2"));
    assertTrue(refusal.toString().contains("--drives"), refusal::toString);
  }

  @Test
  void eachFaultHasItsForm() {
    var records = Fault.class.getPermittedSubclasses();
    // Those of requests have several forms.
    assertTrue(FaultForms.all().size() >= records.length - 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zone-dwon zone1-az1           | did you mean zone-down?
          explode                       | expected one of node-killed
          zone-down zone1-az2           | there is no zone zone1-az2: did you mean zone1-az1?
          zone-down                     | a zone is missing; usage: zone-down ZONE [for TIME]
          node-killed z4n1              | there is no node z4n1
          node-killed z1n1 now          | unexpected argument now
          zone-down zone1-az1 for ever  | ever is not a duration such as 250ms, 30s, 5m or 1h
          zone-down zone1-az1 for 0s    | a fault must last longer than 0s
          zone-latency zone1-az1 -5ms   | a delay must be longer than 0s
          zone-latency zone1-az1 5      | 5 is not a duration
          zone-loss zone1-az1 101%      | a share must be between 0% and 100%
          zone-loss zone1-az1 0.5       | 0.5 is not a percentage such as 5%
          zone-bandwidth zone1-az1 10   | 10 is not a rate
          zone-bandwidth zone1-az1 0B/s | a rate must be at least 1B/s
          """)
  void wrongWordIsNamed(String text, String expected) {
    var message = assertThrows(IllegalArgumentException.class, () -> syntax.parse(text)).toString();
    assertTrue(message.contains(expected), message);
  }
}
