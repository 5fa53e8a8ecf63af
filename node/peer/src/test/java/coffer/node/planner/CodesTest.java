package coffer.node.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.placement.Code;
import coffer.node.planner.Topology.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CodesTest {
  @ParameterizedTest
  @CsvSource({
    // zones, nodes in each, drives in each; code, copies; drives, nodes and zone survived
    "1, 1, 1, none, 1, 0, 0, false",
    "1, 1, 2, none, 2, 1, 0, false",
    "1, 1, 3, 2+1, 2, 1, 0, false",
    "1, 1, 4, 2+2, 3, 2, 0, false",
    "1, 1, 5, 3+2, 3, 2, 0, false",
    "1, 1, 11, 4+2, 3, 2, 0, false",
    "1, 1, 12, 8+3, 4, 3, 0, false",
    "1, 2, 1, none, 2, 1, 1, false",
    "1, 2, 4, 2+2, 3, 2, 1, false",
    "1, 3, 1, none, 3, 2, 2, false",
    "1, 3, 2, 3+3, 3, 3, 1, false",
    "1, 3, 4, 5+4, 3, 4, 1, false",
    "1, 4, 1, 2+2, 3, 2, 2, false",
    "1, 5, 1, 3+2, 3, 2, 2, false",
    "1, 5, 4, 5+4, 3, 4, 2, false",
    "1, 6, 4, 4+2, 3, 2, 2, false",
    "1, 12, 4, 8+3, 3, 3, 3, false",
    "2, 1, 1, none, 2, 1, 1, true",
    "2, 3, 4, 2+2, 3, 2, 2, true",
    "3, 1, 1, none, 3, 2, 2, true",
    "3, 2, 1, 3+3, 3, 3, 3, true",
    "3, 1, 3, 5+4, 3, 4, 1, true",
    "3, 2, 2, 5+4, 3, 4, 2, true",
    "3, 3, 1, 5+4, 3, 4, 4, true",
    "3, 4, 4, 5+4, 3, 4, 4, true",
    "6, 2, 4, 4+2, 3, 2, 2, true"
  })
  void topologyGetsItsCodeAndLargeBlobsSurvive(
      int zones,
      int nodes,
      int drives,
      String code,
      int copies,
      int lostDrives,
      int lostNodes,
      boolean lostZone) {
    var topology = Topologies.of(zones, nodes, drives);
    var layout = Planner.plan(Optional.empty(), topology, Coding.AUTOMATIC);
    assertEquals(code, text(layout.code()));
    assertEquals(copies, layout.copies().width());
    var outlook = Outlook.of(layout, topology);
    var large = outlook.shards().orElse(outlook.copies());
    assertEquals(lostDrives, large.drives());
    assertEquals(lostNodes, large.nodes());
    assertEquals(lostZone, large.zones() > 0);
    assertEquals(0, outlook.strandedBytes() * 1000 / topology.capacityBytes());
  }

  @Test
  void growingClusterChangesItsCodeSeldom() {
    assertEquals(List.of("none", "2+2", "4+2", "8+3"), codesWhileGrowing(1));
    assertEquals(List.of("3+3", "5+4", "4+2", "8+3"), codesWhileGrowing(2));
    assertEquals(List.of("5+4", "4+2", "8+3"), codesWhileGrowing(8));
  }

  @Test
  void wideCodeIsKeptWhileEachShardHasItsNode() {
    var wide = Optional.of(new Code(8, 3));
    assertEquals("8+3", choose(Topologies.of(1, 11, 4), Coding.AUTOMATIC, wide));
    assertEquals("4+2", choose(Topologies.of(1, 10, 4), Coding.AUTOMATIC, wide));
  }

  @Test
  void cheaperCodeIsKeptWhileTheNextWouldNotFit() {
    var current = Optional.of(new Code(4, 2));
    assertEquals("5+4", choose(fiveOfSix(4, 0.5), Coding.AUTOMATIC, current));
    assertEquals("4+2", choose(fiveOfSix(4, 0.6), Coding.AUTOMATIC, current));
    assertEquals("3+2", choose(fiveOfSix(1, 0.7), Coding.AUTOMATIC, current));
  }

  private static Topology fiveOfSix(int drives, double fill) {
    var nodes = Topologies.of(1, 6, drives).with(Set.of("a0"), State.LEAVING).nodes().stream();
    return new Topology(
        nodes.map(node -> Topologies.sized(node, drives * 1e12, drives * 1e12 * fill)).toList());
  }

  @Test
  void onlyLeavingChangesTheCode() {
    var six = Topologies.of(1, 6, 1);
    for (var state : State.values()) {
      assertEquals(
          state == State.LEAVING ? "3+2" : "4+2",
          choose(six.with(Set.of("a0"), state), Coding.AUTOMATIC, Optional.empty()));
    }
    var broken = Topologies.changing(six, "a0", node -> Topologies.working(node, 0));
    assertEquals("4+2", choose(broken, Coding.AUTOMATIC, Optional.empty()));
  }

  @Test
  void fixedCodeHoldsWhileItFits() {
    var fixed = Coding.parse("6+3");
    assertEquals("6+3", choose(Topologies.of(3, 1, 3), fixed, Optional.empty()));
    assertEquals("3+3", choose(Topologies.of(3, 1, 2), fixed, Optional.empty()));
    assertEquals("none", choose(Topologies.of(3, 1, 3), Coding.OFF, Optional.empty()));
  }

  @Test
  void refusalNamesTheCause() {
    var code = new Code(8, 3);
    assertEquals(Optional.empty(), Planner.refusal(code, Topologies.of(4, 1, 3)));
    assertEquals(Optional.empty(), Planner.refusal(code, Topologies.of(1, 1, 11)));
    assertEquals(
        Optional.of("8+3 needs a drive for each of its 11 shards, and there are only 9 drives"),
        Planner.refusal(code, Topologies.of(3, 1, 3)));
    assertEquals(
        Optional.of(
            "8+3 would not survive the loss of a zone: each may hold at most 3 shards, so 3 zones"
                + " can take only 9 of 11"),
        Planner.refusal(code, Topologies.of(3, 4, 4)));
  }

  @Test
  void codingIsParsedFromItsText() {
    for (var text : List.of("off", "auto", "4+2")) {
      assertEquals(text, Coding.parse(text).toString());
    }
    for (var text : List.of("", "on", "4+", "1+2", "4+9")) {
      assertThrows(IllegalArgumentException.class, () -> Coding.parse(text));
    }
  }

  private static List<String> codesWhileGrowing(int drives) {
    var codes = new ArrayList<String>();
    Optional<Code> code = Optional.empty();
    for (int nodes : IntStream.rangeClosed(3, 30).toArray()) {
      code = Codes.choose(new Domains(Topologies.of(1, nodes, drives)), Coding.AUTOMATIC, code);
      if (codes.isEmpty() || !codes.getLast().equals(text(code))) {
        codes.add(text(code));
      }
    }
    return codes;
  }

  private static String choose(Topology topology, Coding coding, Optional<Code> current) {
    return text(Codes.choose(new Domains(topology), coding, current));
  }

  private static String text(Optional<Code> code) {
    return code.map(Code::toString).orElse("none");
  }
}
