package coffer.bench.event;

import coffer.bench.server.Launcher;
import coffer.bench.server.ServerGroup;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Servers on loopback, in a folder that is removed with them. They share their credentials. */
public final class Servers implements AutoCloseable {
  private static final String HOST = "127.0.0.1";

  private final Credentials root = Launcher.newRoot();
  private final Launcher coffer;
  private final ServerGroup group;

  /**
   * @param coffer the launcher
   */
  public Servers(Path coffer, Path parent) throws IOException {
    this.group = new ServerGroup(parent, "coffer-bench-events");
    this.coffer = new Launcher(coffer, root, group.folder());
  }

  public Path folder() {
    return group.folder();
  }

  /** Starts a standalone node. */
  public Server coffer(String name, String jvmOptions) throws IOException, InterruptedException {
    int port = ServerGroup.freePorts(HOST, 1);
    var words = List.of("serve", "--data=" + folder().resolve(name), "--port=" + port);
    return start(name, coffer.prebuilt(jvmOptions, words), port, Launcher.READY);
  }

  /** Starts MinIO with a webhook whose events wait on disk. */
  Server minio(String webhook, String url) throws IOException, InterruptedException {
    int port = ServerGroup.freePorts(HOST, 1);
    var data = folder().resolve("minio").toString();
    var command = new ProcessBuilder("minio", "server", "--address", HOST + ":" + port, data);
    command
        .environment()
        .putAll(
            Map.ofEntries(
                Map.entry("MINIO_ROOT_USER", root.accessKeyId()),
                Map.entry("MINIO_ROOT_PASSWORD", root.secret()),
                Map.entry("MINIO_BROWSER", "off"),
                Map.entry("MINIO_UPDATE", "off"),
                Map.entry("MINIO_NOTIFY_WEBHOOK_ENABLE_" + webhook, "on"),
                Map.entry("MINIO_NOTIFY_WEBHOOK_ENDPOINT_" + webhook, url),
                Map.entry("MINIO_NOTIFY_WEBHOOK_QUEUE_DIR_" + webhook, data + "-queue"),
                Map.entry("MINIO_NOTIFY_WEBHOOK_QUEUE_LIMIT_" + webhook, "1000000")));
    return start("MinIO", command, port, "API:");
  }

  private Server start(String name, ProcessBuilder command, int port, String ready)
      throws IOException, InterruptedException {
    var server = group.start(name, command);
    server.awaitLine(ready);
    return new Server(name, server.process(), new Endpoint(false, HOST, port), root);
  }

  @Override
  public void close() {
    group.close();
  }
}
