package coffer.store.event;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The events that wait for their targets. An event commits in the same log entry as its change, and
 * stays until it is removed or a queue's {@link Bound} lets it expire. An outbox is named by the id
 * of its target, or by {@link #lane} if the target has several.
 *
 * <p>Reads are current on the node that {@link #leads}. Writes work on any node, and complete when
 * they are durable. Stages fail with {@link coffer.store.StoreException}.
 */
public interface Outboxes {
  /** The most entries that one call reads or removes. */
  int BATCH_MAX = 1000;

  /** The target of {@link #listening}, which has no row. */
  String LISTENERS = "listeners";

  /** The name of one of a target's outboxes. */
  static String lane(String targetId, String lane) {
    return targetId + "#" + lane;
  }

  /** The id of an outbox's target. */
  static String targetOf(String outbox) {
    int end = outbox.indexOf('#');
    return end < 0 ? outbox : outbox.substring(0, end);
  }

  /** The outbox that listeners {@link #follow}. Nobody removes its events; they soon expire. */
  static String listening(String bucketId) {
    return lane(LISTENERS, bucketId);
  }

  /** The end of a registration. */
  interface Registration extends AutoCloseable {
    @Override
    void close();
  }

  /** Whether this node delivers the events. For a moment two may, which causes duplicates. */
  boolean leads();

  /**
   * Reads the entries of one {@link Sequences range}, in the order of their sequences.
   *
   * @param after a sequence of that range, or the number before its first
   */
  CompletionStage<List<Entry>> read(String outbox, long after, int limit);

  /**
   * Reads the next entries of all ranges, those of each in order. A range whose group does not
   * answer is left out, so a later call may find entries that this one has not.
   */
  default CompletionStage<List<Entry>> read(String outbox, OutboxCursor after, int limit) {
    return read(outbox, after.highest(), limit);
  }

  /** Removes delivered entries; those that are gone already are ignored. */
  CompletionStage<Void> remove(String outbox, List<Long> sequences);

  /** Adds an event that no write has caused, such as a test. The bound applies. */
  CompletionStage<Void> add(String outbox, Event event);

  /** Removes all present entries, without counting them as dropped. */
  CompletionStage<Void> purge(String outbox);

  /**
   * Notes that the first {@code dropped} losses of the outbox have been made up for, or
   * acknowledged.
   */
  CompletionStage<Void> settle(String outbox, long dropped);

  CompletionStage<Backlog> backlog(String outbox);

  /** The backlogs of the outboxes that have had events lately, without those of listeners. */
  CompletionStage<List<Backlog>> backlogs();

  /**
   * Reports the name of each outbox that gets entries. The listener must not block. It hears
   * nothing of entries that arrive in a snapshot, or in a group without a replica here, so workers
   * also look now and then.
   */
  Registration onAdded(Consumer<String> listener);

  /** Reports the new entries of one outbox, in order. The listener must not block. */
  Registration follow(String outbox, Consumer<Entry> listener);
}
