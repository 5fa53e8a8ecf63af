package coffer.rig.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import coffer.rig.check.Finding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class HealthCheckTest {
  private static final long SECOND = 1_000_000_000;
  private static final int SECONDS = 100;
  private static final Topology ZONE = new Topology(1, 3);
  private static final NodeId A = new NodeId(1, 1);
  private static final NodeId B = new NodeId(1, 2);
  private static final NodeId C = new NodeId(1, 3);
  private static final Set<NodeId> ALL = Set.of(A, B, C);
  private static final Disturbance FAULT = new Disturbance(true, Set.of(), false, Set.of());

  /** The truth, with two witnesses of which each has {@code live} copies. */
  private record State(Set<NodeId> running, Set<NodeId> full, int live, Disturbance disturbance) {
    Truth at(int second) {
      var copies = new Truth.Copies(3, live);
      return new Truth(second * SECOND, ZONE, running, full, List.of(copies, copies), disturbance);
    }
  }

  private static final State WHOLE = new State(ALL, Set.of(), 3, Disturbance.NONE);
  private static final State ONE_DOWN = new State(Set.of(A, B), Set.of(), 2, FAULT);
  private static final State TWO_DOWN = new State(Set.of(A), Set.of(), 1, FAULT);

  /** The answers of node A. */
  private record Said(boolean ready, String status) {}

  private static final Said HEALTHY = said(true, true, "INFO", true, "0", "0", "0");

  private static Said said(
      boolean ready, boolean healthy, String severity, boolean alive, String... blobs) {
    return new Said(
        ready,
        """
        {"healthy": %s, "conditions": [{"name": "SOMETHING", "severity": "%s"}],
         "nodes": [{"alive": true}, {"alive": %s}],
         "blobs": {"degraded": %s, "unavailable": %s, "lost": %s}}
        """
            .formatted(healthy, severity, alive, blobs[0], blobs[1], blobs[2]));
  }

  private static Said unhealthy(String... blobs) {
    return said(true, false, "WARNING", true, blobs);
  }

  private static Finding check(IntFunction<State> truth, IntFunction<Said> said)
      throws IOException {
    var truths = new ArrayList<Truth>();
    var reports = new ArrayList<HealthReport>();
    for (int second = 0; second < SECONDS; second++) {
      truths.add(truth.apply(second).at(second));
      long asked = second * SECOND + 1;
      var answer = said.apply(second);
      reports.add(HealthReport.parse(A, asked, asked + 1, answer.ready(), answer.status()));
    }
    return HealthCheck.check(truths, reports);
  }

  private static Finding check(State truth, Said said) throws IOException {
    return check(second -> truth, second -> said);
  }

  private static List<String> falsehoods(Finding finding) {
    return finding.offences().stream().map(text -> text.split(", in \\d+ reports")[0]).toList();
  }

  private static Disturbance cut(Set<Set<NodeId>> pairs) {
    return new Disturbance(true, pairs, false, Set.of());
  }

  @ParameterizedTest
  @EnumSource
  void eachFalsehoodFailsAlone(Falsehood falsehood) throws IOException {
    var finding =
        switch (falsehood) {
          case HEALTHY_WITHOUT_A_NODE ->
              check(new State(ALL, Set.of(), 3, cut(Set.of(Set.of(A, B)))), HEALTHY);
          case HEALTHY_WITHOUT_A_COPY ->
              check(
                  new State(ALL, Set.of(), 2, FAULT),
                  said(true, true, "INFO", true, "2", "0", "0"));
          case HEALTHY_WITH_A_FULL_DISK -> check(new State(ALL, Set.of(B), 3, FAULT), HEALTHY);
          case TOO_FEW_DEGRADED -> check(ONE_DOWN, unhealthy("1", "0", "0"));
          case TOO_FEW_UNAVAILABLE ->
              check(new State(Set.of(A, B), Set.of(), 0, FAULT), unhealthy("9", "1", "0"));
          case READY_WITHOUT_A_QUORUM -> check(TWO_DOWN, unhealthy("2", "0", "0"));
          case LOST_WITHOUT_A_LOSS -> check(ONE_DOWN, unhealthy("2", "0", "1"));
          case NOT_READY_WITHOUT_A_FAULT ->
              check(WHOLE, said(false, true, "INFO", true, "0", "0", "0"));
          case SILENT_WITHOUT_A_FAULT ->
              check(WHOLE, said(true, false, "WARNING", false, "0", "0", "0"));
          case UNKNOWN_WITHOUT_A_FAULT -> check(WHOLE, unhealthy("null", "0", "0"));
          case HEALTHY_IN_SPITE_OF_ITSELF ->
              check(WHOLE, said(true, true, "UNKNOWN", true, "0", "0", "0"));
          case NOT_HEALTHY_WITHOUT_A_REASON ->
              check(WHOLE, said(true, false, "INFO", true, "0", "0", "0"));
        };
    assertEquals(Finding.Status.VIOLATED, finding.status());
    assertEquals(List.of(falsehood.text()), falsehoods(finding));
  }

  @Test
  void truthfulReportsPass() throws IOException {
    assertEquals(Finding.Status.OK, check(WHOLE, HEALTHY).status());
    assertTrue(check(ONE_DOWN, unhealthy("2", "0", "0")).passes());
    assertTrue(check(ONE_DOWN, unhealthy("500", "0", "0")).passes(), "it has more than witnesses");
    assertTrue(
        check(TWO_DOWN, said(false, false, "ERROR", false, "null", "null", "null")).passes());
  }

  @Test
  void reportMayLagByItsTolerance() throws IOException {
    IntFunction<State> truth = second -> second < 50 ? WHOLE : ONE_DOWN;
    var degraded = unhealthy("2", "0", "0");
    assertTrue(check(truth, second -> second < 55 ? HEALTHY : degraded).passes());
    assertFalse(check(truth, second -> second < 56 ? HEALTHY : degraded).passes());
  }

  @Test
  void singleReportThatIsTooGoodFails() throws IOException {
    var degraded = unhealthy("2", "0", "0");
    assertFalse(check(second -> ONE_DOWN, second -> second == 50 ? HEALTHY : degraded).passes());
  }

  @Test
  void falseAlarmFailsOnlyIfItLasts() throws IOException {
    var alarm = said(false, false, "ERROR", false, "0", "0", "0");
    assertTrue(
        check(any -> WHOLE, second -> second >= 40 && second < 70 ? alarm : HEALTHY).passes());
    assertFalse(
        check(any -> WHOLE, second -> second >= 40 && second < 71 ? alarm : HEALTHY).passes());
  }

  @Test
  void isolatedNodeHasNoQuorum() throws IOException {
    var isolated = new State(ALL, Set.of(), 3, cut(Set.of(Set.of(A, B), Set.of(A, C))));
    assertEquals(
        List.of(Falsehood.READY_WITHOUT_A_QUORUM.text()),
        falsehoods(check(isolated, unhealthy("0", "0", "0"))));
  }

  @Test
  void onlyNodeOfZoneKeepsItsQuorum() {
    assertFalse(
        new Truth(0, new Topology(3, 1), Set.of(A), Set.of(), List.of(), FAULT).noQuorumAt(A));
  }

  @Test
  void recoveredSurvivorMayBeHealthyAlone() throws IOException {
    var recovering = new Disturbance(true, Set.of(), true, Set.of());
    assertTrue(check(new State(Set.of(A), Set.of(), 1, recovering), HEALTHY).passes());
  }

  @Test
  void statusThatIgnoresCopiesOfDeadNodesFails() throws IOException {
    var said = unhealthy("0", "0", "0");
    assertTrue(falsehoods(check(ONE_DOWN, said)).contains(Falsehood.TOO_FEW_DEGRADED.text()));
  }

  @Test
  void withoutReportsNothingIsProved() {
    assertEquals(
        Finding.Status.UNKNOWN, HealthCheck.check(List.of(WHOLE.at(0)), List.of()).status());
  }
}
