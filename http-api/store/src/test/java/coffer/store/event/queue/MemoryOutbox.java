package coffer.store.event.queue;

import static java.util.concurrent.CompletableFuture.completedFuture;

import coffer.store.event.Backlog;
import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.store.event.Outboxes;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** One outbox under every name, with the sequences from 1 on. It has what consumers need. */
final class MemoryOutbox implements Outboxes {
  private static final Event EVENT =
      new Event(
          EventType.DELETE,
          Instant.EPOCH,
          new Event.Source("bucket", "id", "000000000000", "us-east-1"),
          "rule",
          "key",
          Optional.empty(),
          Optional.empty(),
          Origin.STORE);

  private final NavigableSet<Long> sequences = new TreeSet<>();

  MemoryOutbox(int entries) {
    LongStream.rangeClosed(1, entries).forEach(sequences::add);
  }

  @Override
  public boolean leads() {
    return true;
  }

  @Override
  public CompletionStage<List<Entry>> read(String outbox, long after, int limit) {
    var later = sequences.tailSet(after, false).stream().limit(limit);
    return completedFuture(later.map(sequence -> new Entry(sequence, EVENT)).toList());
  }

  @Override
  public CompletionStage<Void> remove(String outbox, List<Long> delivered) {
    delivered.forEach(sequences::remove);
    return completedFuture(null);
  }

  @Override
  public CompletionStage<Backlog> backlog(String outbox) {
    return completedFuture(
        new Backlog(outbox, sequences.size(), 0, 0, Optional.empty(), 0, 0, Optional.empty()));
  }

  @Override
  public CompletionStage<Void> add(String outbox, Event event) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> purge(String outbox) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> settle(String outbox, long dropped) {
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
