package coffer.http.server.load;

import coffer.store.object.TransferPace;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * An admitted request, which has a {@link Place} in its lane only while its client is fast. A
 * transfer without a place goes on in small steps, and is never refused. Thread-safe; the lane and
 * the store are told of a change outside the lock, since they may run other requests.
 *
 * <pre>
 * PROBATION, FAST  to  SLOW       when the client falls behind, or for good after keepSlow
 * PROBATION        to  FAST       when the client gets ahead
 * SLOW             to  RETURNING  when the client gets ahead
 * RETURNING        to  FAST       when the lane has a place, or to SLOW if it has none for long
 * any state        to  ENDED
 * </pre>
 */
final class AdmittedTransfer implements TransferPace {
  /** The interval at which {@link #progress} must be called while the transfer has a place. */
  static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  static final Duration BEHIND_MAX = Duration.ofMillis(250);

  /** Among many slow clients, one that is so far behind no longer counts as load. */
  private static final Duration LAG_MIN = Duration.ofMillis(30);

  /** The buffers of two sockets take about a MiB, even if the client reads nothing. */
  static final long PROOF_BYTES = 2 << 20;

  /** A download that becomes slow discards up to 9 MiB that it has read ahead. */
  static final long DOWNLOAD_RETURN_BYTES = 16 << 20;

  /** From this number of slow transfers in a lane, the next client is expected to be slow too. */
  static final int SLOW_CROWD = 16;

  private enum State {
    /** It has a place, but reads nothing ahead until its client has shown its speed. */
    PROBATION,
    FAST,
    SLOW,
    /** It waits at the head of the lane's queue. */
    RETURNING,
    ENDED
  }

  private static final Runnable NOTHING = () -> {};

  private final Lane lane;
  private final Entry entry;
  private final boolean download;
  private volatile Runnable releaseBuffers = NOTHING;
  private volatile boolean keepsPlace;
  private volatile boolean staysSlow;
  private volatile CompletableFuture<?> returned = CompletableFuture.completedFuture(null);

  // The lock of this object guards the changes of these fields.
  private volatile State state;
  private Place place;
  private ClientSpeed speed = new ClientSpeed();
  private boolean withClient;
  private boolean lags;
  private long measuredAt;

  AdmittedTransfer(Lane lane, Entry entry, boolean download) {
    this.lane = lane;
    this.entry = entry;
    this.download = download;
    place = new Place(lane, entry);
    keepsPlace = !holdsMemory();
    boolean unproven =
        download
            && entry.bytes() > PROOF_BYTES
            && lane.slowTransfers() >= SLOW_CROWD
            && entry.applicant().connection().sendWindow(/* bySpeed= */ true)
                <= Lanes.SMALL_BYTES_MAX;
    state = unproven ? State.PROBATION : State.FAST;
  }

  boolean holdsMemory() {
    return entry.bytes() > 0;
  }

  /** Whether it has a place that a slow client would lose. */
  boolean needsChecks() {
    return !keepsPlace && hasPlace();
  }

  private boolean hasPlace() {
    var now = state;
    return now == State.PROBATION || now == State.FAST;
  }

  /** Incomplete while the transfer waits to get a place again. */
  CompletableFuture<?> returned() {
    return returned;
  }

  @Override
  public boolean isSlow() {
    return state != State.FAST;
  }

  @Override
  public void onSlow(Runnable listener) {
    releaseBuffers = listener;
  }

  @Override
  public int pieceBytes() {
    return entry
        .applicant()
        .connection()
        .sendWindow(isSlow() || lane.slowTransfers() >= SLOW_CROWD);
  }

  @Override
  public void whenSent(ByteString piece, Runnable receipt) {
    entry.applicant().connection().whenSent(piece, receipt);
  }

  @Override
  public void keepAdmitted() {
    keepsPlace = true;
  }

  @Override
  public void keepSlow() {
    staysSlow = true;
  }

  /**
   * Records progress, or with no bytes only the passing of time.
   *
   * @param moved the bytes since the last call
   * @param forClient whether the transfer waits for its client from now on
   */
  void progress(long moved, boolean forClient) {
    Runnable effect;
    synchronized (this) {
      place.waits(moved, forClient);
      long now = lane.nanoTime();
      long waited = withClient ? now - measuredAt : 0;
      measuredAt = now;
      withClient = forClient;
      if (hasPlace()) {
        // A check that comes late shows that this node has paused, and says nothing of the client.
        long counted = Math.min(waited, 2 * CHECK_INTERVAL.toNanos());
        speed.record(counted, moved, rate(lane.isContended()));
      } else {
        // The higher rate keeps a client near the limit from changing back and forth.
        speed.record(waited, moved, 2 * rate(lane.isHalfFull()));
      }
      effect = decide();
    }
    effect.run();
  }

  /** On a node without spare CPU time, all clients are slow, and more transfers would not help. */
  private long rate(boolean scarce) {
    return scarce && lane.hasSpareCpu() ? ClientSpeed.CONTENDED_RATE : ClientSpeed.USEFUL_RATE;
  }

  /** Changes the state, and returns what must be done outside the lock. */
  private Runnable decide() {
    var behindMax = state == State.PROBATION ? CHECK_INTERVAL : BEHIND_MAX;
    if (needsChecks() && (staysSlow || speed.behindNanos() >= behindMax.toNanos())) {
      become(State.SLOW);
      var vacated = place;
      return () -> {
        releaseBuffers.run();
        vacated.leave();
      };
    }
    if (state == State.PROBATION && speed.aheadBytes() >= PROOF_BYTES) {
      become(State.FAST);
    } else if (state == State.SLOW
        && !staysSlow
        && speed.aheadBytes() >= (download ? DOWNLOAD_RETURN_BYTES : PROOF_BYTES)) {
      become(State.RETURNING);
      return this::queueAgain;
    }
    // Otherwise a busy lane with four places could admit only 16 slow clients a second.
    boolean lagged = lags;
    setLags(
        needsChecks()
            && speed.behindNanos() >= LAG_MIN.toNanos()
            && lane.slowTransfers() >= SLOW_CROWD);
    return lags && !lagged ? lane::admitWaiting : NOTHING;
  }

  private void setLags(boolean now) {
    if (now != lags) {
      lags = now;
      lane.countLagging(now ? 1 : -1);
    }
  }

  private void become(State next) {
    lane.countSlow(Boolean.compare(isWithoutPlace(next), isWithoutPlace(state)));
    setLags(false);
    state = next;
    speed = new ClientSpeed();
  }

  private static boolean isWithoutPlace(State state) {
    return state == State.SLOW || state == State.RETURNING;
  }

  private void queueAgain() {
    var again = lane.enter(entry.applicant().returning(lane.nanoTime()), entry.bytes());
    returned =
        again
            .admitted()
            .whenComplete(
                (_, refused) -> {
                  var granted = refused == null ? new Place(lane, again) : null;
                  if (!endReturn(granted) && granted != null) {
                    granted.leave();
                  }
                });
  }

  /** Returns false if the transfer has ended while it was waiting. */
  private synchronized boolean endReturn(@Nullable Place granted) {
    if (state != State.RETURNING) {
      return false;
    }
    become(granted == null ? State.SLOW : State.FAST);
    place = granted == null ? place : granted;
    return true;
  }

  /** Gives the place back, if the transfer has one; further calls do nothing. */
  void leave() {
    Place vacated;
    synchronized (this) {
      become(State.ENDED);
      vacated = place;
    }
    vacated.leave();
  }
}
