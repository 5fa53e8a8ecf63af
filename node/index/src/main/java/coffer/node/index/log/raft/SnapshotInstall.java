package coffer.node.index.log.raft;

import coffer.node.index.log.LogGroup;
import coffer.node.index.log.LogPosition;
import coffer.stage.Backoff;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The catching up of a replica that lacks purged entries, on a thread of its own. A snapshot is
 * installed with exclusive access: entries are applied again only once the state is complete.
 */
final class SnapshotInstall implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstall.class);

  /** An operation on the state. */
  @FunctionalInterface
  interface Use<R> {
    R run();
  }

  /** Longest wait for another attempt to complete a partly installed state. */
  private static final long TORN_MS_MAX = 60_000;

  private static final Backoff RETRY = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  private final String group;
  private final LogGroup of;
  private final Object lock = new Object();

  /** Whether a snapshot is installed only in part. */
  private boolean torn;

  private @Nullable InputStream installing;
  private volatile @Nullable Thread attempt;
  private int failures;
  private String lastFailure = "";
  private boolean using;
  private boolean closed;

  SnapshotInstall(String group, LogGroup of) {
    this.group = group;
    this.of = of;
  }

  /**
   * Uses the state when no snapshot is being installed.
   *
   * @throws IOException when the server stops before the state is complete
   */
  <R> R exclusively(Use<R> use) throws IOException {
    await(true);
    try {
      return use.run();
    } finally {
      release();
    }
  }

  private void await(boolean whole) throws IOException {
    synchronized (lock) {
      try {
        var tornSince = System.nanoTime();
        while (!closed && (using || (whole && torn))) {
          lock.wait(TORN_MS_MAX);
          if (using) {
            tornSince = System.nanoTime();
          } else if (System.nanoTime() - tornSince > TORN_MS_MAX * 1_000_000) {
            break;
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while waiting for a snapshot of " + group, e);
      }
      if (using || (torn && whole) || (closed && !whole)) {
        throw new IOException("no complete snapshot of " + group + " was installed");
      }
      using = true;
    }
  }

  private void release() {
    synchronized (lock) {
      using = false;
      lock.notifyAll();
    }
  }

  /** Whether an attempt, or the pause after a failed one, is under way. */
  boolean running() {
    var last = attempt;
    return last != null && last.isAlive();
  }

  /** Begins an attempt to make the state durable at the entry {@code needed} or a later one. */
  void start(String leader, long needed) {
    synchronized (lock) {
      if (!closed && !running()) {
        // Not virtual: it spends much of its time in native code.
        attempt =
            Thread.ofPlatform()
                .daemon()
                .name("coffer-catch-up-" + group)
                .start(() -> attempt(leader, needed));
      }
    }
  }

  private void attempt(String leader, long needed) {
    try {
      if (of.applier().applied().index() < needed
          && !of.catchUp().run(leader, needed, this::apply)) {
        install(leader);
      }
      var at = persist();
      LOG.info("{}: caught up to entry {}, and continues with the leader's log", group, at.index());
      failures = 0;
      lastFailure = "";
    } catch (IOException | RuntimeException e) {
      pauseAfter(Reason.of(e));
    }
  }

  private void pauseAfter(String failure) {
    if (!Thread.currentThread().isInterrupted() && !failure.equals(lastFailure)) {
      LOG.warn("{}: cannot catch up yet, and keeps trying: {}", group, failure);
    }
    lastFailure = failure;
    try {
      Thread.sleep(RETRY.pause(failures++));
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void apply(LogPosition at, byte[] entry) throws IOException {
    await(false);
    try {
      if (at.index() > of.applier().applied().index()) {
        of.applier().apply(at, entry);
      }
    } finally {
      release();
    }
  }

  private LogPosition persist() throws IOException {
    await(false);
    try {
      synchronized (lock) {
        torn = false;
      }
      return of.applier().persist();
    } finally {
      release();
    }
  }

  private void install(String leader) throws IOException {
    try (var snapshot = of.snapshots().fetch(group, leader)) {
      await(false);
      var before = of.applier().applied();
      try {
        synchronized (lock) {
          installing = snapshot;
        }
        var at = of.applier().installSnapshot(snapshot);
        LOG.info("{}: installed a snapshot at entry {}", group, at.index());
      } finally {
        synchronized (lock) {
          // Until it is known to be durable.
          torn |= !of.applier().applied().equals(before);
          installing = null;
        }
        release();
      }
    }
  }

  /** Aborts an installation, and waits for its end. */
  @Override
  public void close() throws IOException {
    InputStream cut;
    synchronized (lock) {
      closed = true;
      cut = installing;
      lock.notifyAll();
    }
    if (cut != null) {
      cut.close();
    }
    var last = attempt;
    if (last != null) {
      last.interrupt();
      try {
        last.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
