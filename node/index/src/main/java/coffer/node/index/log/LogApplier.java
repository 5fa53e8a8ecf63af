package coffer.node.index.log;

import java.io.IOException;
import java.io.InputStream;

/**
 * The state machine of a replicated log. One thread applies the entries in log order. The log is
 * its write-ahead log: entries after {@link #durable} are replayed after a crash.
 */
public interface LogApplier {

  /** The last entry whose effect survives a crash. */
  LogPosition durable();

  /** Called before the first entry, so that the state machine can read earlier entries again. */
  default void attach(LoggedEntries log) {}

  /** The last entry applied. */
  LogPosition applied();

  /**
   * Applies an entry and records {@code at}, atomically; never called for an entry at or before
   * {@link #applied}. The effect is readable when this returns.
   *
   * @throws java.io.UncheckedIOException when it cannot be stored; nothing is applied after that
   */
  void apply(LogPosition at, byte[] entry);

  /**
   * Makes all applied entries durable, so that the log before them may be purged.
   *
   * @return the new {@link #durable} position
   */
  LogPosition persist();

  /**
   * Replaces the whole state by a snapshot, which is complete and durable when this returns. After
   * a crash in between, {@link #durable} is as before, or {@link LogPosition#NONE}. Never called
   * concurrently with {@link #apply}.
   *
   * @return the snapshot's position
   * @throws IOException when the snapshot is truncated or damaged
   */
  LogPosition installSnapshot(InputStream from) throws IOException;
}
