package coffer.bench.scale;

import coffer.bench.server.Launcher;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.Endpoint;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster on this machine, started by {@code coffer cluster up} and stopped when closed; its data
 * is kept. Up to three nodes form one zone; larger clusters have three nodes per zone. The nodes of
 * a zone use a bucket of that zone, since a directory bucket is in one zone.
 */
public final class LocalCluster implements AutoCloseable {
  private static final int ZONE_NODES = 3;

  private final Launcher launcher;
  private final Path data;
  private final int nodes;
  private final int port;

  /**
   * Starts the cluster.
   *
   * @param root credentials of the root user; for existing data, those of its first start
   * @throws IOException if it does not start
   */
  public LocalCluster(ScalePlan plan, int nodes, Credentials root)
      throws IOException, InterruptedException {
    this.launcher = new Launcher(plan.launcher(), root, plan.folder());
    this.data = plan.folder().resolve(nodes + "-nodes");
    this.nodes = nodes;
    this.port = plan.port();
    try {
      coffer(
          "up",
          "--zones",
          Integer.toString(zones(nodes)),
          "--nodes",
          Integer.toString(nodes / zones(nodes)),
          "--port",
          Integer.toString(port));
    } catch (IOException failed) {
      close();
      throw failed;
    }
  }

  /**
   * @throws IllegalArgumentException for a number that cannot be divided into equal zones
   */
  public static int zones(int nodes) {
    if (nodes > ZONE_NODES && nodes % ZONE_NODES != 0) {
      throw new IllegalArgumentException(
          "above 3, the number of nodes must be a multiple of 3, not " + nodes);
    }
    return Math.max(1, nodes / ZONE_NODES);
  }

  /** Returns the endpoints of the nodes, with the buckets of their zones. */
  public List<Endpoint> endpoints() {
    return endpoints(nodes, port);
  }

  static List<Endpoint> endpoints(int nodes, int port) {
    int inZone = nodes / zones(nodes);
    var endpoints = new ArrayList<Endpoint>();
    for (int i = 0; i < nodes; i++) {
      var bucket = "bench--zone" + (i / inZone + 1) + "-az1--x-s3";
      endpoints.add(new Endpoint(false, "127.0.0.1", port + i, bucket));
    }
    return endpoints;
  }

  private void coffer(String command, String... options) throws IOException, InterruptedException {
    var words = new ArrayList<>(List.of("cluster", command, "--data", data.toString()));
    words.addAll(List.of(options));
    var builder = launcher.of(words).redirectErrorStream(true);
    int status = builder.redirectOutput(Redirect.INHERIT).start().waitFor();
    if (status != 0) {
      throw new IOException("coffer cluster " + command + " failed with exit code " + status);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      coffer("down");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
