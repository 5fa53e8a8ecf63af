package coffer.node.start;

import coffer.node.cluster.recover.Fence;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.start.Node.Started;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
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

  private final Clock clock;
  private final Consumer<String> onFenced;
  private final AtomicBoolean restarting = new AtomicBoolean();
  private volatile Path data;
  private NodeConfiguration configuration;
  private Optional<Node> node = Optional.empty();
  private volatile boolean closed;
  private volatile boolean standalone;

  /** Supervises a node that has the process to itself, and ends the process if it is fenced. */
  public NodeSupervisor(NodeConfiguration configuration, Clock clock) {
    this(configuration, clock, NodeSupervisor::exit);
  }

  /**
   * @param onFenced gets the reason why the running node must stop for good; if it returns, the
   *     node is closed
   */
  public NodeSupervisor(NodeConfiguration configuration, Clock clock, Consumer<String> onFenced) {
    this.onFenced = onFenced;
    this.configuration = configuration;
    this.clock = clock;
    data = configuration.data();
  }

  /**
   * Starts the node; blocks until it serves requests. A cluster's node waits for a disk that is
   * full or read-only.
   */
  public synchronized Started start() {
    return supervise(
        Node.start(
            configuration, clock, this::restart, () -> Runtime.getRuntime().halt(1), () -> closed));
  }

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
    fencing().ifPresent(onFenced);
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
  private boolean started(int attempt) {
    try {
      supervise(node.orElseThrow().startAgain(configuration, () -> closed));
      return true;
    } catch (RuntimeException failed) {
      var fencing = fencing();
      if (fencing.isPresent()) {
        onFenced.accept(fencing.get());
        closed = true;
        return false;
      }
      LOG.error("cannot restart the node, attempt {}", attempt, failed);
      if (attempt == ATTEMPTS) {
        Runtime.getRuntime().halt(1);
      }
      return false;
    }
  }

  /** At once: each request that a fenced node still acknowledges is lost. */
  private static void exit(String reason) {
    System.err.println("coffer: " + reason);
    Runtime.getRuntime().halt(1);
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
