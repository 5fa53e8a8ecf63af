package coffer.rig.measure;

import coffer.lab.cluster.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A load of clients on each node that PUT objects of 4 KiB sequentially. The clients of a node can
 * be paused before it is killed.
 */
final class WriteLoad implements AutoCloseable {
  private static final int KEYS = 10_000;

  private final MeasuredCluster cluster;
  private final Acknowledgements acknowledgements = new Acknowledgements();
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicLong number = new AtomicLong();
  private final byte[] body = new byte[4096];

  // Guarded by this.
  private final Map<NodeId, Integer> calls = new HashMap<>();
  private @Nullable NodeId paused;
  private boolean closed;

  private WriteLoad(MeasuredCluster cluster) {
    this.cluster = cluster;
    new Random(1).nextBytes(body);
  }

  static WriteLoad start(MeasuredCluster cluster, int perNode) {
    var writers = new WriteLoad(cluster);
    for (var node : cluster.all()) {
      for (int i = 1; i <= perNode; i++) {
        var name = "writer-" + node + "-" + i;
        writers.threads.add(Thread.ofPlatform().name(name).start(() -> writers.write(node)));
      }
    }
    return writers;
  }

  Acknowledgements acknowledgements() {
    return acknowledgements;
  }

  /** Pauses the clients of a node and waits for their calls; other clients continue. */
  synchronized void pause(NodeId node) throws InterruptedException {
    paused = node;
    while (calls.getOrDefault(node, 0) > 0) {
      wait();
    }
  }

  synchronized void spareNone() {
    paused = null;
    notifyAll();
  }

  private synchronized boolean begin(NodeId node) throws InterruptedException {
    while (node.equals(paused) && !closed) {
      wait();
    }
    calls.merge(node, 1, Integer::sum);
    return !closed;
  }

  private synchronized void end(NodeId node) {
    calls.merge(node, -1, Integer::sum);
    notifyAll();
  }

  private void write(NodeId node) {
    try (var s3 = cluster.clientOf(node)) {
      while (begin(node)) {
        put(s3);
        end(node);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private void put(S3Client s3) {
    var key = "failover/" + number.getAndIncrement() % KEYS;
    long begun = System.nanoTime();
    try {
      s3.putObject(
          request -> request.bucket(MeasuredCluster.BUCKET).key(key), RequestBody.fromBytes(body));
      acknowledgements.acknowledged(begun, System.nanoTime());
    } catch (AwsServiceException answered) {
      acknowledgements.failed("answered " + answered.statusCode());
    } catch (SdkException failed) {
      acknowledgements.failed(String.valueOf(failed.getMessage()));
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    try {
      for (var thread : threads) {
        thread.join();
      }
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
