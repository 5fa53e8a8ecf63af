package coffer.store.replication;

import coffer.store.object.ObjectInfo;
import java.time.Instant;

/**
 * The order of the changes to a version's tags and lock. By it a replica refuses an update that a
 * newer one has overtaken, such as that of a leader that was paused.
 */
public final class Revision {
  /** Its name in requests between sites, and among the stored headers. No response has it. */
  public static final String HEADER = "x-coffer-revision";

  private Revision() {}

  /** Zero for a version that has not changed under a rule. */
  public static long of(ObjectInfo version) {
    return Long.parseLong(version.headers().getOrDefault(HEADER, "0"));
  }

  /** It follows the clock, so that a store that was restored from a backup repeats none. */
  public static long after(ObjectInfo version, Instant now) {
    return Math.max(of(version) + 1, now.toEpochMilli());
  }
}
