package coffer.bench.overload;

import coffer.bench.server.Launcher;
import coffer.bench.server.ServerGroup;
import coffer.bench.store.LiveHeap;
import coffer.bench.wire.Client;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.SdkClient;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import coffer.bench.work.ByteSize;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** The processes of a new store with one bucket, in a folder that is removed with them. */
public final class Cluster implements AutoCloseable {
  private static final Duration START_MAX = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofMillis(250);
  private static final int PAGE_MILLIS_MAX = 30_000;
  private static final int PORTS_PER_NODE = 4;

  /** The response to a GET without a signature. */
  public record Page(int status, String text) {}

  /** A test of a page's text. */
  @FunctionalInterface
  interface Expectation {
    boolean isMet(String text) throws IOException;
  }

  private final Credentials root = Launcher.newRoot();
  private final Setup setup;
  private final Store store;
  private final int size;
  private final int firstPort;
  private final ServerGroup group;
  private final long freeBytesBefore;
  private SSLSocketFactory tls = TrustedCertificates.ofJvm();

  private Cluster(Setup setup, Store store, int size) throws IOException {
    this.setup = setup;
    this.store = store;
    this.size = size;
    this.firstPort = ServerGroup.freePorts(setup.host(), size * PORTS_PER_NODE);
    this.freeBytesBefore = Files.getFileStore(setup.parent()).getUsableSpace();
    this.group = new ServerGroup(setup.parent(), "coffer-overload");
  }

  public static Cluster start(Setup setup, Store store, int size)
      throws IOException, InterruptedException {
    var cluster = new Cluster(setup, store, size);
    try {
      if (setup.tls()) {
        cluster.certificate().issue(setup.host());
        cluster.tls = TrustedCertificates.inFile(cluster.certificate().chain());
      }
      store.start(cluster);
      try (var client = cluster.client(0)) {
        client.createBucket();
      }
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException failed) {
      cluster.close();
      throw failed;
    }
  }

  Setup setup() {
    return setup;
  }

  public Store store() {
    return store;
  }

  public int size() {
    return size;
  }

  Credentials root() {
    return root;
  }

  Path folder() {
    return group.folder();
  }

  Certificate certificate() {
    return new Certificate(folder().resolve("tls"));
  }

  public List<Path> drives(int node) {
    return IntStream.range(0, setup.drives())
        .mapToObj(drive -> folder().resolve("node" + node + "-drive" + drive))
        .toList();
  }

  Path log(int node) {
    return group.log("node" + node);
  }

  Path pauseLog(int node) {
    return folder().resolve("node" + node + "-pauses.log");
  }

  /** Returns the heap of a node of Coffer. */
  public LiveHeap heap(int node) {
    return new LiveHeap(folder().resolve("node" + node + "-gc.log"));
  }

  /** Copies the logs of all nodes into a new folder below the given one. */
  public void copyLogs(Path parent) throws IOException {
    var prefix = store.name() + "-" + size + "-";
    var copies = Files.createTempDirectory(Files.createDirectories(parent), prefix);
    try (var logs = Files.newDirectoryStream(folder(), "*.log")) {
      for (var log : logs) {
        Files.copy(log, copies.resolve(log.getFileName()));
      }
    }
  }

  Endpoint endpoint(int node) {
    return new Endpoint(setup.tls(), setup.host(), firstPort + node * PORTS_PER_NODE);
  }

  int clusterPort(int node) {
    return endpoint(node).port() + 1;
  }

  public List<Process> processes() {
    return group.processes();
  }

  private Target target() {
    var endpoints = IntStream.range(0, size).mapToObj(this::endpoint).toList();
    var kms = new Encryption.Kms("");
    return new Target(store.name(), endpoints, "bench", "us-east-1", root, kms, !setup.tls());
  }

  /** Returns a new client of the node that the number selects. */
  public Client client(int number) {
    return new Client(target(), number, tls);
  }

  /** Returns a new client for each node. */
  List<Client> clients() {
    return IntStream.range(0, size).mapToObj(this::client).toList();
  }

  SdkClient sdkClient(int number, Consumer<String> failedAttempts) {
    var trusted = Optional.of(certificate().chain()).filter(any -> setup.tls());
    return new SdkClient(target(), number, trusted, failedAttempts);
  }

  /** Starts the process of the next node. */
  void launch(ProcessBuilder command) throws IOException {
    // Linux shares the CPU among sessions, so that a node gets its part with few threads too.
    command.command().addFirst("setsid");
    group.start("node" + processes().size(), command);
  }

  /** Runs a command to its end, and returns what it has printed. */
  public static String output(ProcessBuilder command) throws IOException, InterruptedException {
    var process = command.redirectErrorStream(true).start();
    var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(command.command().getFirst() + " failed: " + printed);
    }
    return printed;
  }

  /** Requests a page over a new connection, as a load balancer does. */
  public Page page(int node, String path) throws IOException {
    var url = URI.create(endpoint(node) + path).toURL();
    var connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
    if (connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    connection.setConnectTimeout(PAGE_MILLIS_MAX);
    connection.setReadTimeout(PAGE_MILLIS_MAX);
    connection.setRequestProperty("Connection", "close");
    int status = connection.getResponseCode();
    try (var in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      return new Page(
          status, in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  /** Waits until a node answers with 200 and the expected text. */
  void await(int node, String path, Expectation expected) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + START_MAX.toNanos();
    String last;
    do {
      try {
        var page = page(node, path);
        if (page.status == 200 && expected.isMet(page.text)) {
          return;
        }
        last = page.toString();
      } catch (IOException notYet) {
        last = notYet.toString();
      }
    } while (!processes().get(node).waitFor(POLL) && System.nanoTime() - deadline < 0);
    throw new IOException(
        "%s is not healthy: %s%n%s".formatted(store.name(), last, Files.readString(log(node))));
  }

  /** Fails if the store has taken more of the disk than it may. */
  public void checkSpace() throws IOException {
    long free = Files.getFileStore(folder()).getUsableSpace();
    if (freeBytesBefore - free > setup.spaceBytes()) {
      throw new IOException(
          store.name() + " has used more than --space " + ByteSize.text(setup.spaceBytes()));
    }
  }

  @Override
  public void close() {
    group.close();
  }
}
