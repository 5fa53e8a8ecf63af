package coffer.node.index;

import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.GroupDecisions;
import coffer.node.index.decision.LevelDecisions;
import coffer.node.index.decision.MemberDecisions;
import coffer.node.index.row.ChosenGroupsCodec;
import coffer.node.index.row.LevelCodec;
import coffer.node.index.row.MemberCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.AddressBook;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.Roster;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.Levels;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The cluster's members, groups and feature level, from this node's replica of the region's rows,
 * kept in memory. Includes this node even before its row has been replicated.
 */
final class ReplicatedMembers implements Members {
  private volatile Member configured;
  private final IndexRows stored;
  private final AddressBook addresses;
  private final List<Consumer<List<Member>>> listeners = new CopyOnWriteArrayList<>();
  private volatile NavigableMap<String, Member> rows = new TreeMap<>();

  /** The rows, with the addresses to dial. */
  private volatile NavigableMap<String, Member> located = new TreeMap<>();

  private volatile GroupDirectory groups = GroupDirectory.of(List.of());
  private volatile ChosenGroups chosen = ChosenGroups.NONE;

  private final ClusterLevel level;
  private Levels levels = Levels.NONE;

  /**
   * Loads the rows and follows later changes.
   *
   * @param self this node as configured; only its state is taken from the rows
   * @param level is kept up to date from now on
   */
  ReplicatedMembers(Member self, IndexRows stored, AddressBook addresses, ClusterLevel level) {
    this.level = level;
    configured = self;
    this.addresses = addresses;
    this.stored = stored;
    reload();
    stored.onApply(this::applied);
    stored.onReload(this::reload);
    addresses.onMove(this::moved);
    moved();
  }

  private synchronized void reload() {
    var loaded = new TreeMap<String, Member>();
    stored.read(MemberDecisions::all).forEach(member -> loaded.put(member.nodeId(), member));
    levels = stored.read(LevelDecisions::stored);
    chosen = stored.read(GroupDecisions::stored);
    publishRoster(loaded.keySet());
    become(loaded);
  }

  private synchronized void applied(RowChanges changes) {
    var prefix = RowKeys.kind(RowKeys.MEMBER);
    var ours = changes.rows().subMap(prefix, RowKeys.prefixEnd(prefix));
    var ofLevels = changes.rows().get(LevelCodec.key());
    if (ofLevels != null) {
      levels = ofLevels.map(LevelCodec::decode).orElse(Levels.NONE);
    }
    var ofGroups = changes.rows().get(ChosenGroupsCodec.key());
    if (ofGroups != null) {
      chosen = ofGroups.map(ChosenGroupsCodec::decode).orElse(ChosenGroups.NONE);
    }
    if (ours.isEmpty() && ofGroups == null) {
      if (ofLevels != null) {
        level.become(levels.among(rows.keySet()));
      }
      return;
    }
    var next = new TreeMap<>(rows);
    ours.forEach(
        (key, value) ->
            value.ifPresentOrElse(
                row -> {
                  var member = MemberCodec.decode(key, row);
                  next.put(member.nodeId(), member);
                },
                () -> next.remove(RowKeys.nameIn(key))));
    publishRoster(next.keySet());
    become(next);
  }

  private void publishRoster(Set<String> nodeIds) {
    if (nodeIds.contains(configured.nodeId())) {
      var position = stored.applied();

      addresses.rosters().applied(new Roster(position.term(), position.index(), nodeIds));
    }
  }

  /** Whether the node has a row here. */
  boolean lists(String nodeId) {
    return rows.containsKey(nodeId);
  }

  private synchronized void moved() {
    become(rows);
  }

  private void become(NavigableMap<String, Member> next) {
    // First, so that whoever sees a member sees the level that it allows.
    level.become(levels.among(next.keySet()));
    var dialled = new TreeMap<>(next);
    dialled.replaceAll((_, row) -> addresses.locate(row));
    located = dialled;
    // Before the rows, so that whoever finds them complete sees all groups.
    groups = GroupDirectory.of(all(), chosen);
    rows = next;
    if (complete()) {
      addresses.list(next.values());
    }
    var now = all();
    listeners.forEach(listener -> listener.accept(now));
  }

  GroupDirectory groups() {
    return groups;
  }

  ChosenGroups chosen() {
    return chosen;
  }

  ClusterLevel level() {
    return level;
  }

  /**
   * Registers a listener for each change of the members or the chosen groups; it must not block.
   */
  void onChange(Consumer<List<Member>> listener) {
    listeners.add(listener);
  }

  @Override
  public boolean describe(Member self) {
    configured = self;
    var row = rows.get(self.nodeId());
    return row != null && row.state() != Member.State.JOINING && row.in(self.state()).equals(self);
  }

  /** Whether this node's own row has been replicated, and with it those of all earlier members. */
  boolean complete() {
    return rows.containsKey(configured.nodeId());
  }

  @Override
  public Member self() {
    return self(rows);
  }

  private Member self(NavigableMap<String, Member> present) {
    var row = present.get(configured.nodeId());
    return row == null
        ? configured
        : new Member(
            configured.nodeId(),
            configured.zone(),
            configured.host(),
            configured.port(),
            configured.raftPeer(),
            row.state(),
            configured.url());
  }

  @Override
  public List<Member> all() {
    var present = located;
    if (present.containsKey(configured.nodeId())) {
      return withSelf(present.values(), self(present));
    }
    var next = new TreeMap<>(present);
    next.put(configured.nodeId(), configured);
    return List.copyOf(next.values());
  }

  private static List<Member> withSelf(Collection<Member> members, Member self) {
    var all = new ArrayList<Member>(members.size());
    members.forEach(member -> all.add(member.nodeId().equals(self.nodeId()) ? self : member));
    return List.copyOf(all);
  }
}
