package coffer.node.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.LayoutStatus;
import coffer.node.index.record.NodeCapacity;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A region in memory with its keeper, whose clocks move only when a test says so. */
final class FakeRegion implements Region {
  static final long TB = 1_000_000_000_000L;
  static final Duration OUT_AFTER = Duration.ofMinutes(30);
  static final Scope ALL = new Scope.Region();

  final Map<String, Member> members = new TreeMap<>();
  final Map<String, NodeCapacity> capacities = new HashMap<>();
  final Set<String> silent = new HashSet<>();

  /** The nodes that answer, but still count as down. */
  final Set<String> unreported = new HashSet<>();

  /** The nodes that do not tell their capacity in time, and are not down. */
  final Set<String> slow = new HashSet<>();

  final Planning planning;
  final LayoutAnswers answers;
  StoredLayouts rows = StoredLayouts.NONE;
  boolean leads = true;
  boolean knowsMembers = true;
  boolean outdated;
  private final LayoutKeeper keeper;
  private Duration elapsed = Duration.ZERO;

  FakeRegion(boolean codedFromBirth, boolean standalone) {
    planning = new Planning(codedFromBirth, standalone);
    keeper = new LayoutKeeper(this, planning, OUT_AFTER, this::now, () -> elapsed.toNanos());
    answers = answersWith(0);
  }

  LayoutAnswers answersWith(int minRedundancy) {
    return new LayoutAnswers(this, planning, minRedundancy, this::now);
  }

  /** A new cluster of nodes that hold a tenth of their capacity; an id begins with its zone. */
  static FakeRegion of(int drives, String... ids) {
    var region = new FakeRegion(true, false);
    Stream.of(ids).forEach(id -> region.add(id, drives, TB));
    return region.settle();
  }

  Instant now() {
    return Instant.EPOCH.plus(elapsed);
  }

  FakeRegion add(String id, int drives, long usedBytes) {
    members.put(id, new Member(id, id.substring(0, 1), "", 0, "", Member.State.ACTIVE, ""));
    return measure(id, 10 * TB, usedBytes, drives);
  }

  FakeRegion measure(String id, long bytes, long usedBytes, int drives) {
    capacities.put(
        id,
        new NodeCapacity(NodeCapacity.even(bytes, drives).driveBytes(), usedBytes, drives, false));
    return this;
  }

  FakeRegion turn(String id, Member.State state) {
    members.computeIfPresent(id, (_, member) -> member.in(state));
    return this;
  }

  /** Runs the keeper until it stores nothing more. */
  FakeRegion settle() {
    StoredLayouts before;
    int rounds = 0;
    do {
      assertTrue(rounds++ < 5, "the keeper does not come to rest");
      before = rows;
      keeper.keep();
    } while (!before.equals(rows));
    return this;
  }

  FakeRegion pass(int minutes) {
    settle();
    for (int minute = 0; minute < minutes; minute++) {
      elapsed = elapsed.plusMinutes(1);
      settle();
    }
    return this;
  }

  Layout layout() {
    return rows.of(ALL).orElseThrow().current();
  }

  String code() {
    return layout().code().map(Code::toString).orElse("none");
  }

  Set<String> out() {
    return rows.basis().out();
  }

  LayoutStatus status() {
    return LayoutState.of(members(), rows, planning, now());
  }

  @Override
  public boolean leads() {
    return leads;
  }

  @Override
  public boolean knowsMembers() {
    return knowsMembers;
  }

  @Override
  public void catchUp() {}

  @Override
  public List<Member> members() {
    return List.copyOf(members.values());
  }

  @Override
  public StoredLayouts stored() {
    return rows;
  }

  @Override
  public Set<String> away() {
    return Stream.concat(silent.stream(), unreported.stream()).collect(Collectors.toSet());
  }

  @Override
  public Map<String, NodeCapacity> capacities() {
    var answering = new HashMap<>(capacities);
    answering
        .keySet()
        .removeIf(id -> silent.contains(id) || slow.contains(id) || !members.containsKey(id));
    return answering;
  }

  /** The region has a terabyte of large blobs and a tenth of that of small ones; zones nothing. */
  @Override
  public Optional<StoredBytes> bytes(Scope scope, Set<String> answering) {
    return scope.among(members()).stream()
        .filter(node -> answering.contains(node.nodeId()))
        .findAny()
        .map(_ -> scope.equals(ALL) ? new StoredBytes(TB, TB / 10) : new StoredBytes(0, 0));
  }

  @Override
  public boolean store(List<Member> known, StoredLayouts from, StoredLayouts to) {
    if (!outdated) {
      rows = to.with(to.basis().next());
    }
    return !outdated;
  }
}
