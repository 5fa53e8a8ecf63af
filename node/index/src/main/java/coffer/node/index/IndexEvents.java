package coffer.node.index;

import coffer.kms.ring.KeyRing;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.GarbageDecisions;
import coffer.node.index.layout.ReplicatedView;
import coffer.node.index.outbox.ReplicatedOutboxes;
import coffer.node.index.outbox.StoreOutboxes;
import coffer.node.index.row.ChosenGroupsCodec;
import coffer.node.index.row.LayoutCodec;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.SealingCodec;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The events of a node's index rows. Listeners must not block. */
public final class IndexEvents {
  private final Map<String, IndexRows> rows;
  private final Optional<ReplicatedMembers> members;
  private final BoundRows bound;
  private final ReplicatedView view;
  private final IndexCalls calls;
  private final KeyRing ring;

  IndexEvents(
      Map<String, IndexRows> rows,
      Optional<ReplicatedMembers> members,
      BoundRows bound,
      ReplicatedView view,
      IndexCalls calls,
      KeyRing ring) {
    this.ring = ring;
    this.calls = calls;
    this.view = view;
    this.rows = rows;
    this.members = members;
    this.bound = bound;
  }

  /**
   * Registers a listener for changes of KMS keys, members, groups or layouts, which a node needs on
   * disk to start in a zone that is cut off.
   */
  public void onKeysOrMembers(Runnable listener) {
    var first = RowKeys.kind(RowKeys.KEY_RING);
    var end = RowKeys.prefixEnd(RowKeys.kind(RowKeys.MEMBER));
    Objects.requireNonNull(rows.get(BucketGroups.REGION))
        .onApply(
            changes -> {
              if (!changes.rows().subMap(first, end).isEmpty()
                  || changes.rows().containsKey(ChosenGroupsCodec.key())
                  || !LayoutCodec.changed(changes).isEmpty()) {
                listener.run();
              }
            });
  }

  /** Registers a listener for changes of batch jobs. */
  public void onJobs(Runnable listener) {
    onRows(Objects.requireNonNull(rows.get(BucketGroups.REGION)), RowKeys.JOB, listener);
  }

  /** Registers a listener for changes of any outbox. */
  public void onOutboxes(Runnable listener) {
    rows.values().forEach(of -> onRows(of, RowKeys.OUTBOX, listener));
  }

  /** Registers a listener for old checksums that have yet to be sealed, as after a restore. */
  public void onOpenChecksums(Runnable listener) {
    for (var group : rows.values()) {
      group.onApply(
          changes -> {
            if (SealingCodec.leavesWork(changes)) {
              listener.run();
            }
          });
    }
  }

  private static void onRows(IndexRows group, byte kind, Runnable listener) {
    group.onApply(
        changes -> {
          if (changes.touches(kind)) {
            listener.run();
          }
        });
  }

  /** Opens the outboxes of the events about objects; the caller closes them. */
  public StoreOutboxes outboxes(ObjectIndex index) {
    return new StoreOutboxes(
        outboxes(index, BucketGroups.REGION, Optional.empty()).orElseThrow(),
        outboxes(index, GroupDirectory.OBJECTS, Optional.of(ring)),
        calls,
        () -> objects().isPresent(),
        () -> objects().filter(group -> group.isHeldBy(view.self())).isPresent());
  }

  private Optional<GroupDirectory.Group> objects() {
    return members.flatMap(all -> all.groups().find(GroupDirectory.OBJECTS));
  }

  private Optional<ReplicatedOutboxes> outboxes(
      ObjectIndex index, String group, Optional<KeyRing> targets) {
    return Optional.ofNullable(rows.get(group))
        .map(held -> new ReplicatedOutboxes(group, held, calls, () -> index.leads(group), targets));
  }

  /** Registers a listener for blobs that newly applied rows refer to. */
  public void onBlob(ObjectIndex.BlobVisitor listener) {
    rows.forEach(
        (group, of) ->
            of.onApply(
                changes ->
                    GarbageDecisions.newBlobs(changes, blob -> listener.visit(group, blob))));
  }

  /** Registers a listener for the replacement of all rows of a group. */
  public void onReload(Runnable listener) {
    rows.values().forEach(of -> of.onReload(listener));
  }

  /** Registers a listener for the members after each change. */
  public void onMembers(Consumer<List<Member>> listener) {
    members.ifPresent(replicated -> replicated.onChange(listener));
  }

  /** Registers a listener for each new map of {@link IndexNode#view}. */
  public void onMap(Runnable listener) {
    view.onChange(listener);
  }

  /** Registers a listener for rows that fail authentication. */
  public void onRefusedRow(Consumer<RefusedRow> listener) {
    bound.onRefused(listener);
  }
}
