package coffer.node.start;

import coffer.node.cluster.recover.Fence;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.start.Node.Started;
import coffer.stage.Reason;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The supervisor of a node, which restarts it within the process when its logs or keys must be
 * opened again, as after a recovery or a full disk, and when a standalone node must go on from a
 * mirror.
 */
public final class NodeSupervisor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeSupervisor.class);

  private static final int ATTEMPTS = 10;
  private static final Duration PAUSE = Duration.ofSeconds(3);

  /** Why a node cannot go on in its process. */
  public enum Cause {
    /** It was removed from its cluster, and each request that it still acknowledges is lost. */
    FENCED,
    /** Another folder has taken the place of its own, which an orderly stop would damage. */
    DISPLACED,
    /** All attempts to start it again have failed. */
    CANNOT_RESTART
  }

  /** The end of a node that cannot go on. */
  @FunctionalInterface
  public interface Exit {
    /** Ends the process at once, for a node that has it to itself. */
    Exit HALT =
        (cause, reason) -> {
          // The log has the other reasons already.
          if (cause == Cause.FENCED) {
            System.err.println("coffer: " + reason);
          }
          Runtime.getRuntime().halt(1);
        };

    /** If it returns, a displaced node runs on, and any other is closed for good. */
    void exit(Cause cause, String reason);
  }

  private final Platform platform;
  private final Exit exit;
  private final AtomicBoolean restarting = new AtomicBoolean();
  private volatile Path data;

  @GuardedBy("this")
  private NodeConfiguration configuration;

  @GuardedBy("this")
  private Optional<Node> node = Optional.empty();

  private volatile boolean closed;
  private volatile boolean standalone;

  /** Several supervisors can share a process if none of their exits ends it. */
  public NodeSupervisor(NodeConfiguration configuration, Platform platform, Exit exit) {
    this.configuration = configuration;
    this.platform = platform;
    this.exit = exit;
    data = configuration.data();
  }

  /**
   * Starts the node; blocks until it serves requests. A cluster's node waits for a disk that is
   * full or read-only.
   */
  public synchronized Started start() {
    Runnable displaced =
        () -> exit.exit(Cause.DISPLACED, "another folder has taken the place of " + data);
    return supervise(
        Node.startFirst(
            configuration,
            platform,
            new Supervision(this::restart, displaced, () -> closed, true)));
  }

  @GuardedBy("this")
  private Started supervise(Started started) {
    data = started.node().folder();
    node = Optional.of(started.node());
    standalone = started.node().isStandalone();
    // Clients know the port of the first start, which any free one was.
    configuration = configuration.withPort(started.port());
    return started;
  }

  /**
   * Asks for a restart. It never waits for a stop or a start, which may be waiting for its caller.
   */
  void restart() {
    fencing().ifPresent(reason -> exit.exit(Cause.FENCED, reason));
    if (!closed && restarting.compareAndSet(false, true)) {
      // A non-daemon thread, which keeps the process alive.
      Thread.ofPlatform().daemon(false).name("coffer-restart").start(this::startAgain);
    }
  }

  /** Restarts the node; blocks until it serves requests. */
  synchronized void startAgain() {
    if (closed || node.isEmpty()) {
      return;
    }
    LOG.warn("restarting the node");
    node.ifPresent(Node::close);
    var stopped = node;
    restarting.set(false);
    // A later restart may succeed while this one pauses.
    for (int attempt = 1; !closed && node.equals(stopped) && !started(attempt); attempt++) {
      try {
        // Waiting releases the monitor, so that the node can be stopped meanwhile.
        wait(PAUSE.toMillis());
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  /**
   * Starts the node, which may fail at first on a busy machine, for example because the port is
   * still in use.
   */
  @GuardedBy("this")
  private boolean started(int attempt) {
    try {
      supervise(node.orElseThrow().startAgain(configuration));
      return true;
    } catch (RuntimeException failed) {
      var fencing = fencing();
      if (fencing.isPresent()) {
        exit.exit(Cause.FENCED, fencing.get());
        closed = true;
        return false;
      }
      LOG.error("cannot restart the node, attempt {}", attempt, failed);
      if (attempt == ATTEMPTS) {
        exit.exit(Cause.CANNOT_RESTART, Reason.of(failed));
        closed = true;
      }
      return false;
    }
  }

  /** Why the node must not run, if it is fenced. */
  private Optional<String> fencing() {
    if (standalone) {
      // Nobody fences it, and its data folder may hang.
      return Optional.empty();
    }
    try {
      return new Fence(DataFolder.openUnlocked(data)).refusal();
    } catch (StartException unreadable) {
      // The next start reports it.
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    // This is set before the lock is taken, so that a restart in progress stops waiting for a
    // leader.
    closed = true;
    synchronized (this) {
      node.ifPresent(Node::close);
    }
  }
}
