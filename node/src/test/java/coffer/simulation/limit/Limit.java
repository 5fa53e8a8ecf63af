package coffer.simulation.limit;

import coffer.simulation.jvm.Patch;
import coffer.simulation.jvm.Site;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The bounded queues, lists and budgets of a node, and the small values that seeds give them. An
 * entry names the methods that compare a count with the bound. {@link LimitPatches} has the others.
 */
public enum Limit {
  DRIVE_JOBS(Span.FAULT, 0, 1, "node.storage.disk.DiskQueue#offer"),
  INDEX_CALLS(Span.FAULT, 0, 4, "node.index.call.IndexClient#call"),
  INDEX_WRITES(Span.FAULT, 0, 2, "node.index.group.IndexGroup#write"),
  INDEX_READS(Span.FAULT, 0, 2, "node.index.group.ReadLimiter#begin"),
  PEER_WAITERS(Span.FAULT, 0, 1, "node.peer.PeerPool#enter"),
  MEMORY_WAITERS(Span.FAULT, 0, 0, "store.ReservationQueue#enqueue"),
  OPEN_PIECES(Span.FAULT, 0, 2, "node.storage.piece.ChunkHandler#begin"),
  FINISHED_PIECES(Span.FAULT, 0, 1, "node.storage.piece.ChunkHandler#end"),
  RECEIVED_BYTES(Span.FAULT, 0, 200_000, "node.storage.piece.ChunkHandler#write"),
  /** While it overflows, a node cannot tell what it lacks, and so no decommission finishes. */
  NEW_BLOBS(Span.FAULT, 0, 2, "node.storage.repair.AppliedBlobs#add"),
  LAGGING_BYTES(Span.RUN, 0, 200_000, "node.storage.write.Stragglers#hasRoomFor"),
  AWAITED_ENTRIES(Span.RUN, 0, 1, "node.index.group.AppliedWaits#await"),
  MISSING_PIECES(Span.RUN, 1, 3, "node.storage.repair.Shortfall#name"),
  DOUBTED_PIECES(Span.RUN, 1, 1, "node.storage.repair.LocalCopies#inspect"),
  DEFERRED_REPAIRS(
      Span.RUN,
      0,
      2,
      "node.storage.repair.RepairPass#defer",
      "node.storage.repair.RepairPass#buildRest"),
  CROWDED_BLOBS(Span.RUN, 0, 1, "node.storage.drive.CrowdedDrives#add"),
  GARBAGE_BATCHES(Span.RUN, 0, 1, "node.object.lifecycle.PendingBatches#add"),
  REPORTED_REPAIRS(Span.RUN, 1, 2),
  URGENT_MOVES(Span.RUN, 1, 1),
  QUARANTINE_ENTRIES(Span.RUN, 0, 2),
  PEER_CONNECTIONS(Span.RUN, 2, 3),
  TRANSFER_BYTES(Span.RUN, 7 << 20, 8 << 20),
  STRIPE_BYTES(Span.RUN, 200_000, 4 << 20),
  DECODING_BYTES(Span.RUN, 100_000, 500_000),
  READ_AHEAD_BYTES(Span.RUN, 100_000, 2 << 20),
  REBUILDING_BYTES(Span.RUN, 100_000, 500_000),
  EVENT_BYTES(Span.RUN, 8_192, 8_192);

  /** For how long a limit is small. */
  public enum Span {
    /** A small one is a lasting overload, so the cluster recovers only after it has ended. */
    FAULT,
    /** The cluster must also recover with it. */
    RUN
  }

  private final Span span;
  private final long least;
  private final long most;

  @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
  private final List<String> comparisons;

  Limit(Span span, long least, long most, String... comparisons) {
    this.span = span;
    this.least = least;
    this.most = most;
    this.comparisons = List.of(comparisons);
  }

  public static List<Limit> of(Span span) {
    return Stream.of(values()).filter(limit -> limit.span == span).toList();
  }

  public long small(RandomGenerator random) {
    return random.nextLong(least, most + 1);
  }

  public String label() {
    return "full: " + name();
  }

  public Stream<Patch> patches() {
    return comparisons.stream()
        .map(method -> new Site("coffer." + method, Site.Point.BOUND))
        .map(site -> new Patch(site, values -> bound((long) values[0], (long) values[1])));
  }

  private long bound(long needed, long usual) {
    if (usual < Site.BOUND_MIN) {
      throw new LinkageError(comparisons + " no longer compares a count with its bound first");
    }
    // The callers that pass this value must never be refused.
    long bound = usual == Integer.MAX_VALUE ? usual : NodeLimits.small(this).orElse(usual);
    if (needed > bound) {
      NodeLimits.reached(label());
    }
    return bound;
  }
}
