package coffer.http.event.webhook;

import coffer.store.event.Backlog;
import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.store.event.Outboxes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** One outbox in memory, with what a delivery uses. */
final class MemoryOutbox implements Outboxes {
  static final String ACCOUNT = "000000000000";

  final NavigableMap<Long, Entry> entries = new TreeMap<>();
  final List<List<Long>> removals = new ArrayList<>();
  boolean refusesRemovals;
  private long sequence;

  static Event event(String account, String key) {
    var bucket = new Event.Source("photos", "id", account, "us-east-1");
    return new Event(
        EventType.PUT,
        Instant.EPOCH,
        bucket,
        "rule",
        key,
        Optional.empty(),
        Optional.empty(),
        Origin.STORE);
  }

  @Override
  public CompletionStage<Void> add(String outbox, Event event) {
    sequence++;
    entries.put(sequence, new Entry(sequence, event));
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<List<Entry>> read(String outbox, long after, int limit) {
    var found = new ArrayList<Entry>();
    for (var entry : entries.tailMap(after, false).values()) {
      if (found.size() == limit) {
        break;
      }
      found.add(entry);
    }
    return CompletableFuture.completedStage(found);
  }

  @Override
  public CompletionStage<Void> remove(String outbox, List<Long> sequences) {
    if (refusesRemovals) {
      return CompletableFuture.failedStage(new IllegalStateException("no quorum"));
    }
    removals.add(sequences);
    sequences.forEach(entries::remove);
    return CompletableFuture.completedStage(null);
  }

  @Override
  public boolean leads() {
    return true;
  }

  @Override
  public CompletionStage<Void> purge(String outbox) {
    entries.clear();
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Void> settle(String outbox, long dropped) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Backlog> backlog(String outbox) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<List<Backlog>> backlogs() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Registration onAdded(Consumer<String> listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Registration follow(String outbox, Consumer<Entry> listener) {
    throw new UnsupportedOperationException();
  }
}
