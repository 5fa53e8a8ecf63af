package coffer.node.peer;

import coffer.metrics.CallTimes;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The connections to one node, and what they show of it. Safe for use by several threads. */
final class PeerLink {
  /** After so long a silence the node's machine may have restarted, and forgotten them. */
  private static final Duration CONNECTIONS_STALE = Duration.ofSeconds(10);

  /** A node that nobody asks for any more has left or moved, and is no longer probed. */
  private static final Duration UNWANTED_MAX = Duration.ofSeconds(30);

  /** A call never takes a connection that was idle for too long, so a sweep only frees sockets. */
  private static final Duration SWEEP_PAUSE = Duration.ofSeconds(2);

  private final Member to;
  private final Liveness liveness = new Liveness();
  private final List<PeerPool> pools;
  private final Map<PeerTraffic, CallTimes> times =
      Stream.of(PeerTraffic.STATUS, PeerTraffic.INDEX, PeerTraffic.CHUNKS)
          .collect(
              Collectors.toUnmodifiableMap(kind -> kind, _ -> new CallTimes(System::nanoTime)));
  private volatile boolean wanted = true;

  /** For the thread that ticks. */
  private Duration unwanted = Duration.ZERO;

  private Duration unswept = Duration.ZERO;

  PeerLink(Member to, PeerNetwork network) {
    this.to = to;
    pools = Arrays.stream(PeerTraffic.values()).map(kind -> new PeerPool(kind, network)).toList();
  }

  Member to() {
    return to;
  }

  PeerPool pool(PeerTraffic traffic) {
    return pools.get(traffic.ordinal());
  }

  /** The latency of the kinds of calls that should be answered at once. */
  Map<PeerTraffic, CallTimes> times() {
    return times;
  }

  /** Counts a call that the node has answered, or has left without an answer. */
  void ended(PeerTraffic traffic, long begun) {
    var kind = times.get(traffic);
    if (kind != null) {
      kind.ended(begun);
    }
  }

  Liveness liveness() {
    return liveness;
  }

  /** Keeps the link from being {@link #abandoned}. */
  PeerLink wanted() {
    if (!wanted) {
      wanted = true;
    }
    return this;
  }

  /** As {@link Liveness#tick}; also closes the idle connections that are of no more use. */
  boolean tick(Duration awake) {
    unwanted = wanted ? Duration.ZERO : unwanted.plus(awake);
    wanted = false;
    // A stream is in progress for as long as its reader likes.
    boolean busy = isBusyApartFrom(PeerTraffic.STREAMS);
    boolean probe = liveness.tick(awake, busy);
    boolean stale = liveness.silence().compareTo(CONNECTIONS_STALE) >= 0;
    unswept = unswept.plus(awake);
    if (stale) {
      pools.forEach(PeerPool::closeIdle);
    } else if (unswept.compareTo(SWEEP_PAUSE) >= 0) {
      unswept = Duration.ZERO;
      pools.forEach(PeerPool::sweep);
    }
    return probe;
  }

  boolean abandoned() {
    return unwanted.compareTo(UNWANTED_MAX) >= 0 && !isBusyApartFrom(PeerTraffic.STATUS);
  }

  private boolean isBusyApartFrom(PeerTraffic kind) {
    for (int at = 0; at < pools.size(); at++) {
      if (at != kind.ordinal() && pools.get(at).busy()) {
        return true;
      }
    }
    return false;
  }

  /** See {@link PeerPool#retire}. */
  void retire() {
    pools.forEach(PeerPool::retire);
  }
}
