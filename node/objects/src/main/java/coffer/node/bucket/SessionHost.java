package coffer.node.bucket;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;

/**
 * What the buckets' actors of one node share for their records of sessions.
 *
 * @param room a permit for each session that they may still record
 * @param sweep the pause between two removals of expired sessions
 * @param mail sends a message to a bucket's actor as requests do, so that it is not idle
 */
public record SessionHost(
    Semaphore room, Duration sweep, BiConsumer<String, BucketActor.Command> mail) {
  /** About 10 MiB with usual names. */
  private static final int SESSIONS_MAX = 20_000;

  /**
   * Creates that of a node.
   *
   * @param idle time after which an idle actor is stopped
   */
  public SessionHost(Duration idle, BiConsumer<String, BucketActor.Command> mail) {
    this(new Semaphore(SESSIONS_MAX), idle.dividedBy(4), mail);
  }
}
