package coffer.rig.measure;

import coffer.lab.cluster.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import software.amazon.awssdk.core.sync.RequestBody;

/** Clients that PUT and GET objects of 4 KiB without a pause, and note how long that takes. */
final class SmallRequests implements AutoCloseable {
  private static final int GETS_FOR_EACH_PUT = 4;
  private static final byte[] BODY = new byte[4096];

  private record Request(long endedAt, long nanos) {}

  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean closed;

  /** Starts so many clients at each of the nodes. */
  SmallRequests(MeasuredCluster cluster, List<NodeId> nodes, int each) {
    for (int client = 0; client < each * nodes.size(); client++) {
      var node = nodes.get(client % nodes.size());
      var key = "load/" + client;
      clients.add(threads.submit(() -> run(cluster, node, key)));
    }
  }

  private void run(MeasuredCluster cluster, NodeId node, String key) {
    try (var s3 = cluster.clientOf(node)) {
      for (long number = 0; !closed; number++) {
        long start = System.nanoTime();
        if (number % (GETS_FOR_EACH_PUT + 1) == 0) {
          s3.putObject(
              put -> put.bucket(MeasuredCluster.BUCKET).key(key), RequestBody.fromBytes(BODY));
        } else {
          s3.getObjectAsBytes(get -> get.bucket(MeasuredCluster.BUCKET).key(key));
        }
        long end = System.nanoTime();
        requests.add(new Request(end, end - start));
      }
    }
  }

  /** The p99 in ms of the requests that ended between two values of {@link System#nanoTime}. */
  double p99(long from, long to) {
    var sorted =
        requests.stream()
            .filter(request -> request.endedAt >= from && request.endedAt <= to)
            .mapToLong(Request::nanos)
            .sorted()
            .toArray();
    return sorted.length == 0 ? Double.NaN : sorted[(int) (sorted.length * 0.99)] / 1e6;
  }

  /** Stops the clients, and throws if a request has failed. */
  @Override
  public void close() throws IOException {
    closed = true;
    threads.close();
    for (var client : clients) {
      if (client.state() == Future.State.FAILED) {
        throw new IOException("a client's request failed", client.exceptionNow());
      }
    }
  }
}
