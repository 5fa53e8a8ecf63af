package coffer.node.cluster.recover;

import coffer.node.index.log.LogPosition;
import coffer.node.index.log.VoterTerm;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The decision which groups get a new quorum, from which survivor, and who is fenced. Pure.
 *
 * @param silent the members that do not answer
 * @param lost the groups without a quorum that have a survivor
 * @param directory the groups of all known members, and those on chosen nodes
 */
record RecoveryPlan(
    List<Survivor> survivors, List<Member> silent, List<LostGroup> lost, GroupDirectory directory) {

  static final String REGION = new Scope.Region().id();

  private static final Comparator<LogPosition> ORDER =
      Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);

  /**
   * @param source the survivor whose log becomes that of the group
   * @param holders all survivors with a replica, among them the source
   * @param absentVoters Raft peer ids
   */
  record LostGroup(String name, Survivor source, List<Survivor> holders, Set<String> absentVoters) {
    /** The term in which the new quorum begins. */
    long term() {
      return holders.stream().mapToLong(each -> each.log(name).term()).max().orElseThrow()
          + VoterTerm.UNSEEN_TERMS;
    }

    /** Whether no survivor has any of the group's entries. */
    boolean empty() {
      return source.log(name).last().index() == 0;
    }
  }

  /**
   * @param known all members that any survivor knows, also the survivors
   */
  static RecoveryPlan of(List<Survivor> survivors, Collection<Member> known) {
    var ids = survivors.stream().map(each -> each.self().nodeId()).collect(Collectors.toSet());
    var groups = new ArrayList<>(GroupDirectory.of(known).groups());
    for (var group : chosen(survivors)) {
      groups.add(new GroupDirectory.Group(group.group(), new Scope.Region(), group.holders()));
    }
    var directory = new GroupDirectory(groups);
    var lost =
        directory.groups().stream()
            .map(GroupDirectory.Group::name)
            .flatMap(group -> lost(group, survivors).stream())
            .toList();
    var silent = known.stream().filter(member -> !ids.contains(member.nodeId())).toList();
    return new RecoveryPlan(List.copyOf(survivors), silent, lost, directory);
  }

  /** By the newest rows of the region, since older ones may name a node that has lost the role. */
  private static List<Survivor.Chosen> chosen(List<Survivor> survivors) {
    return survivors.stream()
        .max(Comparator.comparingLong(each -> each.log(REGION).applied().index()))
        .map(Survivor::chosen)
        .orElse(List.of());
  }

  private static Optional<LostGroup> lost(String group, List<Survivor> survivors) {
    var chosen = chosen(survivors).stream().filter(each -> each.group().equals(group)).toList();
    var holders =
        survivors.stream()
            .filter(each -> each.replica(group).isPresent())
            .filter(each -> chosen.stream().noneMatch(seats -> seats.isClosingOn(each)))
            .toList();
    // With a quorum of replicas that lack the rows, the nodes would sweep the group's blobs.
    if (holders.isEmpty() || chosen.stream().anyMatch(seats -> isGone(seats, survivors))) {
      return Optional.empty();
    }
    var source = mostAdvanced(group, holders);
    var answering = holders.stream().map(each -> each.self().raftPeer()).toList();
    var voters = source.log(group).voters();
    // A replica that went back in time votes only if all voters answer.
    var voting =
        holders.stream()
            .filter(each -> !each.replica(group).orElseThrow().rolledBack())
            .map(each -> each.self().raftPeer())
            .toList();
    boolean quorum =
        !voters.isEmpty()
            && voters.stream()
                .allMatch(
                    ids ->
                        answering.containsAll(ids)
                            || 2 * ids.stream().filter(voting::contains).count() > ids.size());
    // A leader has heard from a quorum within the last second, though maybe this command has not.
    if (quorum || holders.stream().anyMatch(each -> each.replica(group).orElseThrow().leads())) {
      return Optional.empty();
    }
    // A log that is behind may still list a healthy node that has given up its replica.
    var alive = survivors.stream().map(each -> each.self().raftPeer()).toList();
    var absent =
        holders.stream()
            .flatMap(each -> each.log(group).voters().stream())
            .flatMap(List::stream)
            .filter(voter -> !alive.contains(voter))
            .collect(Collectors.toSet());
    return Optional.of(new LostGroup(group, source, holders, absent));
  }

  /**
   * The latest log among those that have all that any survivor has applied. Without a quorum the
   * latest of all may lack such an entry (figure 8 of the Raft paper), and rows cannot be taken
   * back.
   */
  private static Survivor mostAdvanced(String group, List<Survivor> holders) {
    var applied =
        holders.stream()
            .map(each -> each.log(group).applied())
            .max(Comparator.comparingLong(LogPosition::index))
            .orElseThrow();
    return holders.stream()
        .filter(each -> each.log(group).has(applied))
        .max(
            Comparator.comparing((Survivor each) -> each.log(group).last(), ORDER)
                .thenComparing(each -> each.self().nodeId()))
        .orElseThrow();
  }

  /** The silent members of the lost groups, which leave the cluster. */
  List<Member> removed() {
    var groups = lost.stream().flatMap(group -> directory.find(group.name).stream()).toList();
    return silent.stream()
        .filter(member -> groups.stream().anyMatch(group -> group.isHeldBy(member)))
        .toList();
  }

  /**
   * The node ids of those, and the Raft peer ids of absent voters, which may be members no more.
   */
  Set<String> fenced() {
    var ids = new TreeSet<String>();
    removed().forEach(member -> ids.add(member.nodeId()));
    lost.forEach(group -> ids.addAll(group.absentVoters));
    return ids;
  }

  /** The zones of which no node answers. */
  List<String> silentZones() {
    var alive = survivors.stream().map(each -> each.self().zone()).toList();
    return silent.stream()
        .map(Member::zone)
        .filter(zone -> !alive.contains(zone))
        .distinct()
        .sorted()
        .toList();
  }

  /** The groups on chosen nodes of which no survivor has the rows. */
  List<Survivor.Chosen> gone() {
    return chosen(survivors).stream().filter(group -> isGone(group, survivors)).toList();
  }

  private static boolean isGone(Survivor.Chosen group, List<Survivor> survivors) {
    return survivors.stream().noneMatch(group::survivesOn);
  }

  /** Whether both would do the same. */
  boolean equivalent(RecoveryPlan other) {
    return fenced().equals(other.fenced())
        && sources().equals(other.sources())
        && gone().size() == other.gone().size();
  }

  private List<String> sources() {
    return lost.stream().map(group -> group.name + " " + group.source.self().nodeId()).toList();
  }
}
