package coffer.node.runtime.clock;

import coffer.stage.Reason;
import coffer.store.ClockLead;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trusted time for irreversible actions, such as deleting expired objects and keys. The wall
 * clock alone is not enough: the node must also have witnessed the time. The witnessed time is
 * stored on disk and advances with the machine's uptime, which nobody can set; see {@link
 * PersistedTime}, {@link MachineUptime}.
 *
 * <p>While the two differ by more than {@link #APART_MAX}, nothing expires. Since a machine cannot
 * witness the time while it is off, the witnessed time converges to the clock, at {@value
 * #CATCH_UP_RATE} times the rate of uptime: a long downtime means a long wait, and a clock that is
 * wrong for minutes shifts it only by minutes. It is set to the clock at once when most nodes of
 * the cluster have witnessed that time, or when an operator confirms the clock. While the clocks of
 * other nodes disagree with this one's, expiry is paused for as long as that lasts.
 */
public final class NodeClock implements AutoCloseable {
  /** The same as the tolerance for signatures. */
  public static final Duration APART_MAX = Duration.ofMinutes(15);

  static final int CATCH_UP_RATE = 3;

  private static final Logger LOG = LoggerFactory.getLogger(NodeClock.class);
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final long STORE_MS = 600_000;
  private static final long LOG_MS = 60_000;

  private final Path folder;
  private final Clock clock;
  private final Uptime uptime;
  private final ClockLead lead;
  private final PersistedTime stored;
  private final PeerClocks others = new PeerClocks();
  private final Worker worker;

  private long witnessed;
  private long at;
  private int confirmations;
  private volatile long storedAt = Long.MIN_VALUE / 2;
  private boolean loggedPaused;
  private long loggedAt = Long.MIN_VALUE / 2;
  private volatile long earliest;

  NodeClock(Path folder, Clock clock, ClockLead lead, Uptime uptime, Workers workers)
      throws IOException {
    this.lead = lead;
    this.folder = folder;
    this.clock = clock;
    this.uptime = uptime;
    stored = PersistedTime.open(folder, clock.millis());
    witnessed = stored.witnessed(uptime);
    at = uptime.millis();
    confirmations = stored.confirmations();
    earliest = witnessed - APART_MAX.toMillis();
    worker = workers.add("trusted clock", this::tick).retrying(TICK);
  }

  /**
   * Starts witnessing the time.
   *
   * @param folder the node's data folder, before its stores are opened
   * @param clock the wall clock
   * @param lead is added to {@link #agreed} and {@link #dates}, and is never witnessed
   */
  public static NodeClock start(
      Path folder, Clock clock, ClockLead lead, Uptime uptime, Workers workers) {
    try {
      var started = new NodeClock(folder, clock, lead, uptime, workers);
      started.worker.wake();
      return started;
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot read the time stored in " + folder, failed);
    }
  }

  /** A number that is the same for all processes under one running kernel, and else differs. */
  public long boot() {
    return uptime.boot();
  }

  /** The time for expiry and deletions; empty while the clock is not trusted. */
  public synchronized Optional<Instant> agreed() {
    var now = reading();
    return now.paused()
        ? Optional.empty()
        : Optional.of(
            Instant.ofEpochMilli(Math.min(now.now(), now.witnessed())).plus(lead.present()));
  }

  /** The current state of the clock. */
  public synchronized ClockReading reading() {
    long now = clock.millis();
    long up = uptime.millis();
    long elapsed = Math.max(0, up - at);
    at = up;
    long next = witnessed + elapsed;
    witnessed = next + Math.clamp(now - next, -CATCH_UP_RATE * elapsed, CATCH_UP_RATE * elapsed);
    believeOthers(now, up);
    earliest = witnessed - APART_MAX.toMillis();
    boolean paused = !ClockReading.near(now, witnessed) || others.contradict(now, up);
    return new ClockReading(now, witnessed, confirmations, paused);
  }

  private void believeOthers(long now, long up) {
    others.forgetSilent(up);
    int confirmed = others.confirmations(now, up);
    if (confirmed > confirmations || others.witnessed(now, up)) {
      confirmations = Math.max(confirmations, confirmed);
      witnessed = now;
    }
  }

  /** Records the clock of another node. */
  public synchronized void observe(String node, ClockReading reading) {
    others.observe(node, reading, uptime.millis());
  }

  /**
   * The clock for timestamps of objects, uploads and scheduled deletions. Where the wall clock is
   * behind the witnessed time by more than {@link #APART_MAX}, it uses the latter, since data with
   * an old timestamp would expire as soon as the clock is corrected.
   */
  public Clock dates() {
    return lead.over(new TimestampClock(clock, () -> earliest, APART_MAX));
  }

  public ClockLead lead() {
    return lead;
  }

  /** Runs every second: logs changes of trust, and stores the time periodically. */
  Duration tick() throws IOException {
    if (log(reading()) || at - storedAt >= STORE_MS) {
      store();
    }
    return TICK;
  }

  /** Trusts the wall clock, as an operator has confirmed it; returns its time. Blocks. */
  public Instant confirm() throws IOException {
    long confirmed = clock.millis();
    synchronized (this) {
      reading();
      witnessed = confirmed;
      confirmations++;
    }
    store();
    LOG.warn("an operator confirmed that the time is {}", Instant.ofEpochMilli(confirmed));
    return Instant.ofEpochMilli(confirmed);
  }

  /** Flushes without the lock of the readings, which would else wait for a busy disk. */
  private void store() throws IOException {
    synchronized (stored) {
      long time;
      long readAt;
      int confirmed;
      synchronized (this) {
        time = witnessed;
        readAt = at;
        confirmed = confirmations;
      }
      stored.store(time, uptime, confirmed);
      storedAt = readAt;
    }
  }

  /**
   * Logs whether the clock is trusted, at most once a minute; returns true when that has changed.
   */
  private synchronized boolean log(ClockReading now) {
    if (now.paused() == loggedPaused || at - loggedAt < LOG_MS) {
      return false;
    }
    loggedPaused = now.paused();
    loggedAt = at;
    if (!loggedPaused) {
      LOG.warn("the clock is trusted again; expired data will be deleted");
    } else if (ClockReading.near(now.now(), now.witnessed())) {
      LOG.warn(
          "the clock says {}, but the clocks of other nodes disagree: no keys, objects or uploads"
              + " expire on this node until they agree",
          now.instant());
    } else {
      LOG.warn(
          "the clock says {}, which is {} this node's trusted clock: no keys, objects or uploads"
              + " expire for {} of uptime, unless 'coffer clock confirm --data {}' confirms that"
              + " the clock is correct",
          now.instant(),
          apart(now),
          DurationText.text(Math.abs(now.now() - now.witnessed()) / CATCH_UP_RATE),
          folder);
    }
    return true;
  }

  private static String apart(ClockReading now) {
    long millis = now.now() - now.witnessed();
    return DurationText.text(Math.abs(millis)) + (millis > 0 ? " ahead of" : " behind");
  }

  @Override
  public void close() {
    // Do not interrupt the thread, since that would close the file during a write.
    worker.stop();
    worker.awaitEnd(Duration.ofSeconds(2));
    try {
      reading();
      store();
      stored.close();
    } catch (IOException failed) {
      LOG.warn("cannot store the trusted clock: {}", Reason.of(failed));
    }
  }
}
