package coffer.lab.cluster;

import coffer.lab.cluster.NodeNetwork.Undo;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keeper of a cluster's processes. As a service manager does, it starts a node again that has
 * ended, unless a fault keeps it down. Safe for use by several threads.
 */
public final class NodeKeeper implements AutoCloseable {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  /** The least time between two starts of a node that ends by itself. */
  private static final long STARTS_APART_NS = Duration.ofSeconds(2).toNanos();

  private final LocalCluster cluster;
  private final Resumption resumption;
  private final Map<NodeId, Kept> nodes = new LinkedHashMap<>();
  private final Thread checks = Thread.ofVirtual().name("node-keeper").unstarted(this::check);

  /** What must follow the end of a pause. If it fails, so does the end of the fault. */
  public interface Resumption {
    void resumed(NodeId node) throws IOException;
  }

  /**
   * @param cluster whose nodes all run
   * @param resumption is called when a node goes on after a pause
   * @param restarts whether to start a node again that has ended by itself
   */
  public NodeKeeper(LocalCluster cluster, Resumption resumption, boolean restarts) {
    this.cluster = cluster;
    this.resumption = resumption;
    cluster.nodesByZone().nodes().forEach(node -> nodes.put(node, new Kept(node)));
    if (restarts) {
      checks.start();
    }
  }

  /** Kills the node and keeps it down until that is undone. */
  public Undo kill(NodeId node) throws IOException {
    return kept(node).kill();
  }

  /** Stops the node's process in its place until that is undone. */
  public Undo pause(NodeId node) throws IOException {
    return kept(node).pause();
  }

  /** Stops the node in order and starts it. */
  public void restart(NodeId node) throws IOException {
    kept(node).restart();
  }

  /** Whether the node runs and is not paused. */
  public boolean responds(NodeId node) {
    return kept(node).responds();
  }

  private Kept kept(NodeId node) {
    @Nullable Kept found = nodes.get(node);
    if (found == null) {
      throw new IllegalArgumentException("no node " + node);
    }
    return found;
  }

  private void check() {
    try {
      while (true) {
        Thread.sleep(CHECK_INTERVAL);
        nodes.values().forEach(Kept::check);
      }
    } catch (InterruptedException closed) {
      // The cluster ends.
    }
  }

  /** Starts no more nodes. */
  @Override
  public void close() {
    checks.interrupt();
    try {
      checks.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** A node, and the faults that keep it down or paused. */
  private final class Kept {
    private final NodeId node;
    private int down;
    private int paused;
    private long startedAt = System.nanoTime() - STARTS_APART_NS;

    Kept(NodeId node) {
      this.node = node;
    }

    synchronized Undo kill() throws IOException {
      stop(false);
      down++;
      return this::release;
    }

    private synchronized void release() throws IOException {
      if (--down == 0 && !cluster.alive(node)) {
        start();
      }
    }

    synchronized Undo pause() throws IOException {
      if (!cluster.alive(node)) {
        throw new IOException(node + " is down");
      }
      cluster.pause(node);
      paused++;
      return this::resume;
    }

    private synchronized void resume() throws IOException {
      if (--paused == 0 && cluster.alive(node)) {
        cluster.resume(node);
        resumption.resumed(node);
      }
    }

    synchronized void restart() throws IOException {
      if (down > 0 || paused > 0) {
        throw new IOException(node + (down > 0 ? " is down" : " is paused"));
      }
      stop(true);
      start();
    }

    private void stop(boolean inOrder) throws IOException {
      try {
        if (inOrder) {
          cluster.terminate(node);
        } else {
          cluster.kill(node);
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", interrupted);
      }
    }

    private void start() throws IOException {
      cluster.launch(node);
      startedAt = System.nanoTime();
    }

    synchronized boolean responds() {
      return down == 0 && paused == 0 && cluster.alive(node);
    }

    synchronized void check() {
      if (down == 0 && !cluster.alive(node) && System.nanoTime() - startedAt > STARTS_APART_NS) {
        try {
          System.out.println("lab: " + node + " exited and is being restarted");
          start();
        } catch (IOException failed) {
          System.out.println("lab: " + failed.getMessage());
        }
      }
    }
  }
}
