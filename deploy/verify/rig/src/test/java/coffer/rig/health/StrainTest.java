package coffer.rig.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StrainTest {
  private static final List<NodeId> NODES = new Topology(1, 1).nodes();

  private static Strain reporting(boolean ready, long dead, String... alarms) {
    var none = OptionalLong.of(0);
    var report =
        new HealthReport(
            NODES.getFirst(), 0, 1, ready, false, List.of(alarms), dead, none, none, none);
    return new Strain(NODES, List.of(report), List.of(), 0);
  }

  private static void assertOnly(String begin, List<String> offences) {
    assertEquals(1, offences.size(), offences::toString);
    assertTrue(offences.getFirst().startsWith(begin), offences::toString);
  }

  @Test
  void busyNodesMaySayOnlyThat() {
    assertEquals(List.of(), reporting(true, 0, "OVERLOADED", "NODES_SLOW").offencesWhenBusy());
    assertOnly(
        "a false condition", reporting(true, 0, "OVERLOADED", "NO_LEADER").offencesWhenBusy());
    assertOnly("not ready", reporting(false, 0).offencesWhenBusy());
  }

  @Test
  void onlyKilledNodesMayBeReportedDead() {
    assertEquals(List.of(), reporting(false, 1, "NODES_DOWN").offencesWhenSlow(1));
    assertOnly("a running node is reported dead", reporting(true, 2).offencesWhenSlow(1));
    assertOnly("a running node is reported dead", reporting(true, 1).offencesWhenBusy());
  }

  @Test
  void restartsElectionsAndSilenceAreOffences() {
    var strain = new Strain(NODES, List.of(), NODES, 2);
    var slow = List.of("z1n1 has ended or restarted", "z1n1 never answered for its health");
    assertEquals(slow, strain.offencesWhenSlow(0));
    assertEquals(
        List.of(slow.getFirst(), slow.getLast(), "2 elections"), strain.offencesWhenBusy());
  }

  @Test
  void eachGroupCountsWithItsHighestTerm(@TempDir Path one, @TempDir Path other)
      throws IOException {
    vote(one, "region", 3);
    vote(other, "region", 5);
    vote(other, "zone", 2);
    Files.writeString(one.resolve("raft/peer"), "an id");
    assertEquals(7, StrainWatch.terms(List.of(one, other)));
  }

  private static void vote(Path data, String group, int term) throws IOException {
    var folder = Files.createDirectories(data.resolve("raft/" + group + "/current"));
    Files.writeString(folder.resolve("raft-meta"), "votedFor=a\nterm=" + term + "\n");
  }
}
