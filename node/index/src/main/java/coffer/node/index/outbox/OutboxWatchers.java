package coffer.node.index.outbox;

import coffer.node.index.row.EventCodec;
import coffer.node.index.row.OutboxRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.event.Entry;
import coffer.store.event.Outboxes.Registration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Those who hear of new entries as this replica applies them. */
final class OutboxWatchers {
  private static final Logger LOG = LoggerFactory.getLogger(OutboxWatchers.class);

  private record Follower(String outbox, Consumer<Entry> listener) {}

  private final List<Consumer<String>> woken = new CopyOnWriteArrayList<>();
  private final List<Follower> followers = new CopyOnWriteArrayList<>();

  Registration onAdded(Consumer<String> listener) {
    woken.add(listener);
    return () -> woken.remove(listener);
  }

  Registration follow(String outbox, Consumer<Entry> listener) {
    var follower = new Follower(outbox, listener);
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  void applied(RowChanges changes) {
    if (!changes.has(OutboxRow.sequence())) {
      return;
    }
    var sums = OutboxRow.key("");
    for (var key : changes.rows().subMap(sums, RowKeys.prefixEnd(sums)).keySet()) {
      try {
        report(changes, OutboxRow.nameIn(key));
      } catch (RuntimeException failure) {
        // The log must go on being applied.
        LOG.error("a listener to events failed", failure);
      }
    }
  }

  private void report(RowChanges changes, String outbox) {
    var rows = changes.rows().subMap(OutboxRow.entry(outbox, 0), OutboxRow.fence(outbox));
    if (rows.values().stream().noneMatch(Optional::isPresent)) {
      return;
    }
    woken.forEach(listener -> listener.accept(outbox));
    var following = followers.stream().filter(each -> each.outbox().equals(outbox)).toList();
    if (following.isEmpty()) {
      return;
    }
    for (var row : rows.entrySet()) {
      if (row.getValue().isPresent()) {
        var entry =
            new Entry(OutboxRow.sequenceIn(row.getKey()), EventCodec.decode(row.getValue().get()));
        following.forEach(each -> each.listener().accept(entry));
      }
    }
  }
}
