package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import coffer.fixture.FreePorts;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A node on loopback and a free port, in a data folder that is removed with it. Clients are made as
 * a user makes them: endpoint, region and credentials, nothing else.
 *
 * <p>An {@linkplain #embedded embedded} node starts in a fraction of the time. A test {@linkplain
 * #start starts} a process if it kills the node, reads what it prints, or sets up its JVM.
 */
final class StartedServer implements AutoCloseable {
  static final String ACCESS_KEY = "AKIDROOTEXAMPLE";
  static final String SECRET = "a-secret-of-the-tests/0123456789+abcdef";
  static final String REGION = "us-east-1";
  static final String ACCOUNT = "000000000000";

  /** The node from one start to its end. */
  sealed interface Run permits EmbeddedNode, ServeProcess {
    /** Stops it as an operator does, and fails unless it ends well. */
    void stop() throws InterruptedException;

    /** Ends it in whatever state it is. */
    void discard() throws InterruptedException;
  }

  private sealed interface Mode {
    Mode EMBEDDED = new Embedded(Clock.systemUTC());
    Mode PROCESS = new OwnProcess();

    record Embedded(Clock clock) implements Mode {}

    record OwnProcess() implements Mode {}
  }

  private final Path data;
  private final List<String> arguments;
  private final Map<String, String> environment;
  private final int port;
  private final List<String> output = new ArrayList<>();
  private Mode mode;
  private Run run;
  private List<StartedServer> companions = List.of();

  private StartedServer(Mode mode, Path data, Map<String, String> environment, String... arguments)
      throws Exception {
    this.mode = mode;
    this.data = data;
    this.arguments = List.of(arguments);
    this.environment = environment;
    this.port = FreePorts.one();
    this.run = launch();
  }

  /** {@code coffer serve} as a process. */
  static StartedServer start(String... arguments) throws Exception {
    if (StorageNodeForm.replaces(arguments)) {
      var storage = embedded(arguments);
      storage.stop();
      storage.startAgainAsProcess();
      StorageNodeForm.awaitIndexNodes(storage);
      return storage;
    }
    return startWith(Map.of(), arguments);
  }

  static StartedServer startWith(Map<String, String> environment, String... arguments)
      throws Exception {
    return new StartedServer(Mode.PROCESS, newFolder(), environment, arguments);
  }

  /** On a folder that may hold data already. */
  static StartedServer startIn(Path data, String... arguments) throws Exception {
    return startIn(data, Map.of(), arguments);
  }

  static StartedServer startIn(Path data, Map<String, String> environment, String... arguments)
      throws Exception {
    return new StartedServer(Mode.PROCESS, data, environment, arguments);
  }

  /** In this JVM. */
  static StartedServer embedded(String... arguments) throws Exception {
    return embeddedWith(InstantSource.system(), arguments);
  }

  static StartedServer embeddedWith(Map<String, String> environment, String... arguments)
      throws Exception {
    return new StartedServer(Mode.EMBEDDED, newFolder(), environment, arguments);
  }

  static StartedServer embeddedWith(InstantSource clock, String... arguments) throws Exception {
    return StorageNodeForm.replaces(arguments)
        ? StorageNodeForm.start(newFolder(), clock, arguments)
        : embeddedIn(newFolder(), clock, arguments);
  }

  static StartedServer embeddedIn(Path data, InstantSource clock, String... arguments)
      throws Exception {
    var mode = new Mode.Embedded(clock.withZone(ZoneOffset.UTC));
    return new StartedServer(mode, data, Map.of(), arguments);
  }

  /** With a second account, whose configuration file goes into the folder. */
  static StartedServer embeddedWithGuest(Path folder) throws Exception {
    return embedded("--config", settingsWithGuest(folder).toString());
  }

  static Path settingsWithGuest(Path folder) throws IOException {
    var guest =
        """
        accounts = [{ id = "111111111111", keys = [{ access-key-id = AKIDGUEST, secret-access-key = "%s" }] }]
        """
            .formatted(SECRET);
    return Files.writeString(folder.resolve("coffer.conf"), guest);
  }

  static StartedServer embeddedIn(Path data, String... arguments) throws Exception {
    return embeddedIn(data, Map.of(), arguments);
  }

  static StartedServer embeddedIn(Path data, Map<String, String> environment, String... arguments)
      throws Exception {
    return new StartedServer(Mode.EMBEDDED, data, environment, arguments);
  }

  private static Path newFolder() throws IOException {
    return Files.createTempDirectory("coffer-it");
  }

  private Run launch() throws Exception {
    if (mode instanceof Mode.Embedded(var clock)) {
      return new EmbeddedNode(options(), variables(), clock);
    }
    var process = new ServeProcess(options(), variables(), this::printed);
    try {
      if (!process.awaitReady()) {
        throw new IllegalStateException("the server did not start:\n" + log());
      }
    } catch (TimeoutException late) {
      process.kill();
      throw new AssertionError("the server was not ready in time:\n" + log(), late);
    }
    return process;
  }

  private List<String> options() {
    var words =
        new ArrayList<>(List.of("--data", data.toString(), "--port", Integer.toString(port)));
    words.addAll(arguments);
    return words;
  }

  private Map<String, String> variables() {
    var variables = new HashMap<>(environment);
    variables.putIfAbsent("COFFER_ROOT_ACCESS_KEY_ID", ACCESS_KEY);
    variables.putIfAbsent("COFFER_ROOT_SECRET_ACCESS_KEY", SECRET);
    variables.putIfAbsent("COFFER_SINGLE_NODE_ZONES", "true");
    variables.putIfAbsent("COFFER_SIMULATED_ZONES", "true");
    return variables;
  }

  private void printed(String line) {
    synchronized (output) {
      output.add(line);
    }
  }

  private ServeProcess process() {
    return assertInstanceOf(ServeProcess.class, run, "this needs a node in a process of its own");
  }

  /** Waits until the server has printed that line. */
  void awaitOutput(String line) {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!output().contains(line)) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("never printed: " + line);
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  /** For the message of a failure. An embedded node has logged to the output of the test. */
  String log() {
    synchronized (output) {
      return String.join("\n", output);
    }
  }

  List<String> output() {
    assertEquals(Mode.PROCESS, mode, "the output of an embedded node is not collected");
    synchronized (output) {
      return List.copyOf(output);
    }
  }

  /** What {@code coffer token} prints. */
  String joinToken() {
    var lines = Coffer.run("token", "--data", data.toString()).lines().toList();
    assertEquals("exit 0", lines.getLast(), lines::toString);
    return lines.get(lines.size() - 2);
  }

  Path data() {
    return data;
  }

  /** All nodes of its store: one, except in the {@link StorageNodeForm}. */
  List<StartedServer> withCompanions() {
    return Stream.concat(Stream.of(this), companions.stream()).toList();
  }

  /** The data folders of these nodes. */
  List<Path> allData() {
    return withCompanions().stream().map(StartedServer::data).toList();
  }

  int port() {
    return port;
  }

  long pid() {
    return process().pid();
  }

  URI endpoint() {
    return URI.create((arguments.contains("--tls") ? "https" : "http") + "://127.0.0.1:" + port);
  }

  URI endpoint(String host) {
    return URI.create((arguments.contains("--tls") ? "https" : "http") + "://" + host + ":" + port);
  }

  static StaticCredentialsProvider credentials() {
    return StaticCredentialsProvider.create(AwsBasicCredentials.create(ACCESS_KEY, SECRET));
  }

  S3Client s3() {
    return s3(endpoint());
  }

  S3Client s3(URI endpoint) {
    return S3Client.builder()
        .endpointOverride(endpoint)
        .region(Region.of(REGION))
        .credentialsProvider(credentials())
        .build();
  }

  S3AsyncClient s3Async(URI endpoint) {
    return S3AsyncClient.builder()
        .endpointOverride(endpoint)
        .region(Region.of(REGION))
        .credentialsProvider(credentials())
        .build();
  }

  KmsClient kms() {
    return KmsClient.builder()
        .endpointOverride(endpoint())
        .region(Region.of(REGION))
        .credentialsProvider(credentials())
        .build();
  }

  /**
   * The value of a counter in {@code /-/metrics}, summed over the lines that start with {@code
   * prefix}.
   */
  double metric(String prefix) throws Exception {
    try (var in = endpoint().resolve("/-/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(prefix))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
          .sum();
    }
  }

  /** SIGKILL, then a start in this JVM with the same options and data. */
  void killAndRestartEmbedded() throws Exception {
    kill();
    startAgainEmbedded();
  }

  /** Starts and kills again after {@code millis}, ready or not. */
  void killDuringStart(long millis) throws Exception {
    kill();
    run = new ServeProcess(options(), variables(), this::printed);
    TimeUnit.MILLISECONDS.sleep(millis);
    kill();
  }

  /**
   * Starts the server that was stopped or killed.
   *
   * @throws IllegalStateException with its output when it refuses to start
   */
  void startAgain() throws Exception {
    synchronized (output) {
      output.clear();
    }
    run = launch();
  }

  /** Starts it in this JVM, from now on. */
  void startAgainEmbedded() throws Exception {
    mode = Mode.EMBEDDED;
    startAgain();
  }

  /** Starts it as a process, from now on. */
  void startAgainAsProcess() throws Exception {
    mode = Mode.PROCESS;
    startAgain();
  }

  /** SIGKILL; the data folder stays until {@link #close}. */
  void kill() throws InterruptedException {
    process().kill();
  }

  void restart() throws Exception {
    stop();
    run = launch();
  }

  /** A process gets SIGTERM, and must exit with 0. */
  void stop() throws InterruptedException {
    run.stop();
  }

  /** Has {@link #close} end these nodes too. */
  void closeWith(List<StartedServer> others) {
    companions = List.copyOf(others);
  }

  @Override
  public void close() throws IOException {
    try {
      run.discard();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    for (var other : companions) {
      other.close();
    }
    Folders.delete(data);
  }
}
