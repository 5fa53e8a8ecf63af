package coffer.node.index.layout;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.LayoutDecisions;
import coffer.node.index.record.StoredLayouts;
import coffer.node.index.row.BasisCodec;
import coffer.node.index.row.LayoutCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's map, from this node's replica of the region's rows, kept in memory. It stays the
 * same instance until something changes.
 */
public final class ReplicatedView implements ClusterView {
  /** Keeps an entry of the log small, however many zones there are. */
  private static final int LAYOUTS_IN_A_CALL = 4;

  private final Members members;
  private final Supplier<ChosenGroups> chosen;
  private final IndexRows region;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile StoredLayouts stored;
  private volatile ClusterMap map;
  private volatile @Nullable IndexCalls calls;

  /**
   * Loads the rows and follows their changes; those of members and groups need {@link #refresh}.
   */
  public ReplicatedView(Members members, Supplier<ChosenGroups> chosen, IndexRows region) {
    this.chosen = chosen;
    this.members = members;
    this.region = region;
    stored = region.read(LayoutDecisions::stored);
    map = currentMap();
    region.onApply(this::applied);
    region.onReload(this::reload);
  }

  /** The view of a standalone node. */
  public static ReplicatedView alone(String nodeId, String zone, IndexRows region) {
    return new ReplicatedView(SoleMember.of(nodeId, zone), () -> ChosenGroups.NONE, region);
  }

  /** Sets the way to the region's leader, which exists only once the logs are open. */
  public void attach(IndexCalls leader) {
    calls = leader;
  }

  private synchronized void reload() {
    stored = region.read(LayoutDecisions::stored);
    refresh();
  }

  private void applied(RowChanges changes) {
    if (changes.touches(RowKeys.FOUNDER)) {
      follow(LayoutCodec.changed(changes));
    }
  }

  private synchronized void follow(Map<byte[], Optional<byte[]>> rows) {
    var next = stored;
    for (var row : rows.entrySet()) {
      next = LayoutCodec.apply(next, row.getKey(), row.getValue());
    }
    stored = next;
    refresh();
  }

  /** Follows a change of the members or of the chosen groups. */
  public synchronized void refresh() {
    var next = currentMap();
    if (!next.equals(map)) {
      map = next;
      listeners.forEach(Runnable::run);
    }
  }

  private ClusterMap currentMap() {
    var all = members.all();
    return stored.map(all, GroupDirectory.of(all, chosen.get()));
  }

  /** Registers a listener for each new map; it must not block. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** The rows behind the map. */
  public StoredLayouts stored() {
    return stored;
  }

  /**
   * Has the region's leader replace the rows, if they and the members are still as given. Of many
   * changed layouts only the first are stored, the region's among them; the keeper adds the others.
   *
   * @return false if something has changed meanwhile
   */
  public CompletionStage<Boolean> store(List<Member> known, StoredLayouts from, StoredLayouts to) {
    var layouts =
        Stream.concat(from.scopes().keySet().stream(), to.scopes().keySet().stream())
            .distinct()
            .filter(scope -> !from.of(scope).equals(to.of(scope)))
            .sorted(Comparator.comparing(Scope::id))
            .limit(LAYOUTS_IN_A_CALL)
            .map(
                scope ->
                    new IndexCall.LayoutWrite(scope.id(), to.of(scope).map(LayoutCodec::encode)))
            .toList();
    var call =
        new IndexCall.StoreLayouts(
            known.stream().collect(Collectors.toMap(Member::nodeId, Member::state)),
            BasisCodec.encode(to.basis().next()),
            layouts);
    return Objects.requireNonNull(calls)
        .call(new Scope.Region().id(), call, IndexReply.Flag.class)
        .thenApply(IndexReply.Flag::value);
  }

  @Override
  public ClusterMap map() {
    return map;
  }

  @Override
  public Member self() {
    return members.self();
  }

  @Override
  public boolean describe(Member self) {
    boolean known = members.describe(self);
    refresh();
    return known;
  }

  @Override
  public List<Member> all() {
    return members.all();
  }
}
