package coffer.simulation.limit;

import coffer.node.peer.PeerTraffic;
import coffer.node.storage.quarantine.QuarantineList;
import coffer.simulation.jvm.After;
import coffer.simulation.jvm.Before;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Replace;
import coffer.simulation.jvm.hook.Hooks;
import coffer.simulation.scheduler.RandomPatches;
import coffer.store.HeapShare;
import coffer.store.ReservationQueue;
import coffer.store.event.Bound;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/** Shrinks and watches each {@link Limit} that is not a plain comparison in the product. */
public final class LimitPatches {
  private static final String STORAGE = "coffer.node.storage.";

  /** A queue that reports when it refuses an element. */
  private static final class SmallQueue extends LinkedBlockingQueue<Object> {
    private final Limit limit;

    SmallQueue(Limit limit, long capacity) {
      super((int) capacity);
      this.limit = limit;
    }

    @Override
    public boolean offer(Object element) {
      boolean taken = super.offer(element);
      noteIf(!taken, limit);
      return taken;
    }
  }

  private LimitPatches() {}

  private static void noteIf(boolean full, Limit limit) {
    if (full) {
      NodeLimits.reached(limit.label());
    }
  }

  private static void set(Object owner, String field, Object value) {
    Internals.set(Internals.field(owner.getClass(), field), owner, value);
  }

  private static void shrinkQueue(Object owner, String field, Limit limit) {
    NodeLimits.small(limit).ifPresent(size -> set(owner, field, new SmallQueue(limit, size)));
  }

  @After(STORAGE + "repair.Repairs#<init>")
  static void shrinkReported(Object repairs) {
    shrinkQueue(repairs, "reported", Limit.REPORTED_REPAIRS);
  }

  @After(STORAGE + "drive.PendingMoves#<init>")
  static void shrinkUrgent(Object moves) {
    shrinkQueue(moves, "urgent", Limit.URGENT_MOVES);
  }

  @After(STORAGE + "quarantine.Review#<init>")
  static void shrinkQuarantine(Object review, QuarantineList before) {
    NodeLimits.small(Limit.QUARANTINE_ENTRIES)
        .ifPresent(size -> set(review, "room", size.intValue() - before.entries().size()));
  }

  @After(STORAGE + "quarantine.Review#add")
  static void watchQuarantine(Object review) {
    noteIf(!Internals.<Map<?, ?>>get(review, "cohorts").isEmpty(), Limit.QUARANTINE_ENTRIES);
  }

  /** The other kinds of calls may last for minutes, and are few. */
  @Replace("coffer.node.peer.PeerTraffic#connectionsMax")
  static Object connections(PeerTraffic traffic) {
    return NodeLimits.small(Limit.PEER_CONNECTIONS)
        .filter(_ -> traffic == PeerTraffic.INDEX || traffic == PeerTraffic.CHUNKS)
        .<Object>map(Long::intValue)
        .orElse(Hooks.PROCEED);
  }

  /** Only a call that has found no free connection asks for this. */
  @Before("coffer.node.peer.PeerTraffic#waitingMax")
  static void watchConnections() {
    NodeLimits.reached(Limit.PEER_CONNECTIONS.label());
  }

  /** A constant that is computed from a budget would outlast the run, so it gets the usual one. */
  @Replace("coffer.store.HeapShare#bytes")
  static Object budget(HeapShare share) {
    Optional<Limit> limit =
        switch (share) {
          case TRANSFERS -> Optional.of(Limit.TRANSFER_BYTES);
          case STRIPES -> Optional.of(Limit.STRIPE_BYTES);
          case DECODING -> Optional.of(Limit.DECODING_BYTES);
          case READ_AHEAD -> Optional.of(Limit.READ_AHEAD_BYTES);
          case REBUILDING -> Optional.of(Limit.REBUILDING_BYTES);
          case LAGGING, PEER_CHUNKS, BODIES -> Optional.empty();
        };
    return limit
        .filter(_ -> !RandomPatches.isInClassInitializer())
        .<Object>flatMap(NodeLimits::small)
        .orElse(Hooks.PROCEED);
  }

  private static void nameBudget(Object budget, Limit limit) {
    set(Internals.get(budget, "queue"), Internals.ATTACHMENT, limit);
  }

  @After("coffer.node.object.StreamBufferBudget#<init>")
  static void nameTransfers(Object budget) {
    nameBudget(budget, Limit.TRANSFER_BYTES);
  }

  @After(STORAGE + "erasure.CodingResources#ofProcess")
  static void nameStripes(Object resources) {
    nameBudget(Internals.get(resources, "writing"), Limit.STRIPE_BYTES);
    nameBudget(Internals.get(resources, "decoding"), Limit.DECODING_BYTES);
    nameBudget(Internals.get(resources, "ahead"), Limit.READ_AHEAD_BYTES);
  }

  @After("coffer.store.ReservationQueue#take")
  static void watchBudget(boolean taken, ReservationQueue queue) {
    if (!taken && Internals.<Object>get(queue, Internals.ATTACHMENT) instanceof Limit limit) {
      NodeLimits.reached(limit.label());
    }
  }

  @After(STORAGE + "rebuild.Window$Memory#unitsOf")
  static void watchRebuilding(int units, Object memory) {
    Semaphore free = Internals.get(memory, "free");
    noteIf(free.availablePermits() < units, Limit.REBUILDING_BYTES);
  }

  /** The client of the bucket with events makes its queue small. */
  @After(
      "coffer.store.StoreException#<init>(Lcoffer/store/Failure;Ljava/lang/String;Ljava/util/Map;")
  static void watchEvents(Object refusal, Object failure, Object message, Map<?, ?> details) {
    noteIf(details.containsKey(Bound.FULL_TARGET), Limit.EVENT_BYTES);
  }
}
