package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.DataFolder;
import coffer.node.runtime.mark.CheckedProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * A store of one shape with default settings, on given drives. Each node has a host folder of its
 * own.
 */
final class ShapedStore implements AutoCloseable {
  static final String PASSPHRASE = "gravel-lantern-orbit-mussel-thimble";
  static final String EARLIER_RELEASE = "0.5.0";

  private final StoreShape shape;
  private final List<Path> drives;
  private final Path hosts;
  private final List<Integer> ports = new ArrayList<>();
  private final List<StartedServer> running = new CopyOnWriteArrayList<>();

  /**
   * @param drives folders that do not exist yet, those of the first node first
   */
  ShapedStore(StoreShape shape, List<Path> drives, Path hosts) throws IOException {
    this.shape = shape;
    this.drives = drives;
    this.hosts = hosts;
    for (int node = 0; node < shape.nodes; node++) {
      ports.add(FreePorts.inARow(3));
    }
  }

  /**
   * Fills the drives with a saved store of the earlier release, which has generated its
   * credentials.
   */
  void copyEarlierRelease(Path scratch) throws Exception {
    var credentials = new Properties();
    credentials.setProperty("AWS_ACCESS_KEY_ID", StartedServer.ACCESS_KEY);
    credentials.setProperty("AWS_SECRET_ACCESS_KEY", StartedServer.SECRET);
    boolean cluster = shape.nodes > 1;
    StoredData.unpack(
        (cluster ? "cluster-" : "") + EARLIER_RELEASE, Files.createDirectories(scratch));
    for (int at = 0; at < drives.size(); at++) {
      var saved = scratch.resolve(cluster ? "node" + at : at == 0 ? "data" : "drive" + at);
      for (var folder : List.of(saved, saved.resolve("mirror"))) {
        if (Files.exists(folder.resolve("identity"))) {
          CheckedProperties.writeVital(folder.resolve("root-credentials"), credentials);
        }
      }
      StoredData.run("cp", "-a", saved.toString(), drives.get(at).toString());
    }
  }

  /** The first start. Returns once the store is healthy. */
  void create() throws Exception {
    if (shape.nodes == 1 || shape.isUpgraded()) {
      start(allNodes());
    } else {
      start(0);
      var token = tokenOption(0);
      JoinedNodes.together(allNodes().subList(1, shape.nodes), node -> start(node, token));
    }
    if (shape.isUpgraded()) {
      stopRefusingWrites();
    }
    awaitHealth();
  }

  /** The saved queue refuses writes once its events are four days old, which is no fault. */
  private void stopRefusingWrites() throws IOException {
    try (var sqs =
        SqsClient.builder()
            .endpointOverride(server().endpoint())
            .region(Region.of(StartedServer.REGION))
            .credentialsProvider(StaticCredentialsProvider.create(credentials()))
            .build()) {
      var url = sqs.getQueueUrl(queue -> queue.queueName("events")).queueUrl();
      sqs.setQueueAttributes(
          queue -> queue.queueUrl(url).attributesWithStrings(Map.of("CofferWhenFull", "drop")));
    }
  }

  List<Integer> allNodes() {
    return IntStream.range(0, shape.nodes).boxed().toList();
  }

  void start(List<Integer> nodes) throws Exception {
    JoinedNodes.together(nodes, this::start);
  }

  /** With a token as a further option, the node asks another one to join. */
  StartedServer start(int node, String... more) throws Exception {
    var options = new ArrayList<>(List.of(more));
    var own = drives.subList(node * shape.drivesOfNode, (node + 1) * shape.drivesOfNode);
    own.stream().skip(1).forEach(drive -> options.add("--drive=" + drive));
    if (shape.nodes > 1) {
      options.addAll(List.of("--cluster-host=127.0.0.1", "--cluster-port=" + ports.get(node)));
      if (shape.isUpgraded() || more.length > 0) {
        options.add("--cluster-id=" + DataFolder.clusterIdOf(data(shape.isUpgraded() ? node : 0)));
        options.add("--join=127.0.0.1:" + ports.get(node == 0 ? 1 : 0));
      }
    }
    var server =
        StartedServer.embeddedIn(data(node), variables(node), options.toArray(String[]::new));
    running.add(server);
    return server;
  }

  private Map<String, String> variables(int node) {
    var variables = new HashMap<String, String>();
    variables.put("COFFER_HOST_FOLDER", host(node).toString());
    variables.put("COFFER_ROOT_ACCESS_KEY_ID", "");
    variables.put("COFFER_ROOT_SECRET_ACCESS_KEY", "");
    if (shape.key == StoreShape.Key.PASSPHRASE) {
      variables.put("COFFER_ROOT_PASSPHRASE", PASSPHRASE);
    }
    return variables;
  }

  Path data(int node) {
    return drives.get(node * shape.drivesOfNode);
  }

  Path host(int node) {
    return hosts.resolve("host" + node);
  }

  /** The node that was started last. */
  StartedServer server() {
    return running.getLast();
  }

  ClusterStatus awaitHealth() {
    return JoinedNodes.await(
        server(),
        status -> status.healthy() && (status.conversion() == null || status.conversion().done()));
  }

  /** Read as the manual shows it. */
  AwsBasicCredentials credentials() throws IOException {
    var file = new Properties();
    try (var text = Files.newBufferedReader(server().data().resolve("root-credentials"))) {
      file.load(text);
    }
    return AwsBasicCredentials.create(
        file.getProperty("AWS_ACCESS_KEY_ID"), file.getProperty("AWS_SECRET_ACCESS_KEY"));
  }

  /** Runs a command that must succeed on the running store. */
  void run(String... words) {
    var all = new ArrayList<>(List.of(words));
    all.add("--data=" + server().data());
    var said = Coffer.run(all.toArray(String[]::new));
    assertTrue(said.endsWith("exit 0"), said);
  }

  void exportKey(Path file) throws Exception {
    launch(0, "root-key", "export", file.toString());
  }

  String tokenOption(int node) throws Exception {
    return "--token=" + launch(node, "token");
  }

  /** Only a process can be given the passphrase. Returns the last line that the command prints. */
  private String launch(int node, String... words) throws Exception {
    var all = Stream.concat(Stream.of(words), Stream.of("--data=" + data(node)));
    var said = Coffer.launch(variables(node), all.toArray(String[]::new)).lines().toList();
    assertEquals("exit 0", said.getLast(), said::toString);
    return said.get(said.size() - 2);
  }

  /** Stops all nodes, and leaves the drives as they are. */
  void stop() throws ExecutionException, InterruptedException {
    JoinedNodes.stop(List.copyOf(running));
    running.clear();
  }

  @Override
  public void close() throws ExecutionException {
    try {
      stop();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
