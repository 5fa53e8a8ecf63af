package coffer.node.index.outbox;

import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.StoreException;
import coffer.store.event.Bound;
import coffer.store.event.Event;
import coffer.store.object.ObjectInfo;
import coffer.store.object.ReplicaUpdate;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import coffer.store.replication.Revision;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Queues a change for each replication rule that applies, and marks its version as pending in the
 * same decision. The mark stays if the site does not exist, so that a scan finds the version later.
 */
record ReplicationSubscriber(ReplicationConfiguration configuration) implements Subscriber {
  @Override
  public void on(Change change, BiConsumer<String, Event> outboxes) {
    switch (change.type()) {
      case PUT, POST, COPY, COMPLETE_UPLOAD ->
          onVersion(change, UnaryOperator.identity(), outboxes);
      case PUT_TAGS, DELETE_TAGS, PUT_RETENTION, PUT_LEGAL_HOLD ->
          onVersion(
              change, row -> row.withRevision(Revision.after(row.info(), change.time())), outboxes);
      case DELETE_MARKER ->
          changeMarker(
              change,
              state -> {
                count(change, state, Optional.empty(), outboxes);
                return queue(change, state, configuration.rulesForMarker(change.key()), outboxes);
              });
      case EXPIRATION_MARKER -> changeMarker(change, state -> ReplicationState.LIFECYCLE);
      case DELETE, EXPIRATION, PUT_ACL, REPLICATION_FAILED, TEST -> {}
    }
  }

  private void onVersion(
      Change change, UnaryOperator<ObjectRow> revised, BiConsumer<String, Event> outboxes) {
    if (change.origin().operation().equals(ReplicaUpdate.OPERATION)) {
      return;
    }
    var version = change.written().orElseThrow();
    var info = version.row().info();
    var before = ReplicationState.of(info);
    var rules = configuration.rulesFor(info);
    count(change, before, Optional.of(info), outboxes);
    if (!before.isExempt() && !rules.isEmpty()) {
      version.replace(revised.apply(version.row()).with(queue(change, before, rules, outboxes)));
    }
  }

  /** Tells the rules that leave a version out, whose senders count it. It gets no status. */
  private void count(
      Change change,
      ReplicationState state,
      Optional<ObjectInfo> version,
      BiConsumer<String, Event> outboxes) {
    if (state.isExempt()) {
      return;
    }
    for (var rule : configuration.rulesOmitting(change.key(), version)) {
      try {
        outboxes.accept(rule.outbox(change.bucket().name()), change.event(rule.id()));
      } catch (StoreException failed) {
        // A full backlog is no reason to refuse a write that would never be sent.
        if (!failed.details().containsKey(Bound.FULL_TARGET)) {
          throw failed;
        }
      }
    }
  }

  private static ReplicationState queue(
      Change change,
      ReplicationState before,
      List<ReplicationRule> rules,
      BiConsumer<String, Event> outboxes) {
    if (before.isExempt()) {
      return before;
    }
    var state = before;
    for (var rule : rules) {
      outboxes.accept(rule.outbox(change.bucket().name()), change.event(rule.id()));
      state = state.with(rule.destination(), ReplicationStatus.PENDING);
    }
    return state;
  }

  /** Changes the state of the delete marker that the decision adds. */
  private static void changeMarker(Change change, UnaryOperator<ReplicationState> next) {
    var id = change.versionId().orElse(ObjectVersion.NULL);
    var prefix = RowKeys.versions(change.bucket().id(), change.key());
    for (var row : change.changes().rows().subMap(prefix, RowKeys.prefixEnd(prefix)).entrySet()) {
      var marker =
          row.getValue()
              .map(bytes -> VersionRow.decode(change.key(), bytes))
              .filter(found -> found.object().isEmpty() && found.version().id().equals(id));
      if (marker.isPresent()) {
        var changed = marker.get().with(next.apply(marker.get().replication()));
        change.changes().put(row.getKey(), changed.encode());
        return;
      }
    }
  }
}
