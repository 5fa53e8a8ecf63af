package coffer.store.replication;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the sender of one rule has to remember besides its outbox.
 *
 * @param failed the versions that were refused since the last resync began
 * @param lastRefusal the key and the reason of the latest of them
 * @param resync the latest comparison of both sides that someone has asked for
 * @param catchUp the search for pending versions whose events were dropped, while it runs
 * @param search the latest search for the pending versions of {@link StrandedBuckets}
 * @param restored whether a restore has lost its backlog, and no resync has begun since
 * @param leftOut the versions for each {@link Omission#reason}, since the last resync began
 */
public record Progress(
    String outbox,
    String bucketId,
    long failed,
    String lastRefusal,
    @Nullable Scan resync,
    @Nullable Scan catchUp,
    @Nullable Scan search,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean restored,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Long> leftOut) {
  /**
   * A pass over the keys of a rule.
   *
   * @param id of a resync, the milliseconds since 1970 of its request; of a catch-up, the drops
   *     that it makes up for; of a search, see {@link StrandedBuckets#dueSearch}
   * @param after the last key that is done
   * @param sent the versions that the destination lacked, or had with other tags or locks
   */
  public record Scan(long id, String after, long compared, long sent, boolean finished) {
    public static Scan begin(long id) {
      return new Scan(id, "", 0, 0, false);
    }
  }

  /** Of a rule that has nothing to remember. */
  public static Progress none(String outbox, String bucketId) {
    return new Progress(outbox, bucketId, 0, "", null, null, null, false, Map.of());
  }

  public Progress afterRestore() {
    return new Progress(
        outbox, bucketId, failed, lastRefusal, resync, catchUp, search, true, leftOut);
  }

  public boolean isResyncing() {
    return resync != null && !resync.finished();
  }

  /** A resync tries all refused versions again, so their count starts anew. */
  public Progress withNewResync(Instant now) {
    long id = Math.max(now.toEpochMilli(), resync == null ? 0 : resync.id() + 1);
    return new Progress(outbox, bucketId, 0, "", Scan.begin(id), catchUp, search, false, Map.of());
  }

  /** Unchanged if another resync has been asked for since. */
  public Progress withResync(Scan advanced) {
    return resync != null && resync.id() == advanced.id()
        ? new Progress(
            outbox, bucketId, failed, lastRefusal, advanced, catchUp, search, restored, leftOut)
        : this;
  }

  public Progress withCatchUp(Scan advanced) {
    return new Progress(
        outbox,
        bucketId,
        failed,
        lastRefusal,
        resync,
        advanced.finished() ? null : advanced,
        search,
        restored,
        leftOut);
  }

  public Progress withSearch(Scan advanced) {
    return new Progress(
        outbox, bucketId, failed, lastRefusal, resync, catchUp, advanced, restored, leftOut);
  }

  public Progress withRefusals(long more, String last) {
    return new Progress(
        outbox, bucketId, failed + more, last, resync, catchUp, search, restored, leftOut);
  }

  public Progress withOmissions(Map<Omission, Long> more) {
    var sums = new TreeMap<>(leftOut);
    more.forEach((omission, count) -> sums.merge(omission.reason(), count, Long::sum));
    return new Progress(
        outbox, bucketId, failed, lastRefusal, resync, catchUp, search, restored, sums);
  }

  /**
   * A finished resync says nothing about a rule that has changed since, and one that runs starts
   * again.
   */
  public Progress afterChangeOfRule(Instant now) {
    return isResyncing()
        ? withNewResync(now)
        : new Progress(
            outbox, bucketId, failed, lastRefusal, null, catchUp, search, restored, leftOut);
  }

  /** The milliseconds since 1970 from which refusals and omissions are counted. */
  public long countedSince() {
    return resync == null ? 0 : resync.id();
  }

  /** With the counts of the rule that this one replaces. */
  public Progress inheriting(Progress earlier) {
    return new Progress(
        outbox,
        bucketId,
        earlier.failed,
        earlier.lastRefusal,
        resync,
        catchUp,
        search,
        earlier.restored,
        earlier.leftOut);
  }

  boolean hasFindings() {
    return failed > 0 || restored || !leftOut.isEmpty();
  }
}
