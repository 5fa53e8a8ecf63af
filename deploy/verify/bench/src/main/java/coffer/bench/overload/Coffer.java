package coffer.bench.overload;

import coffer.bench.server.Launcher;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A built checkout of Coffer. Each node of a cluster is in a zone of its own.
 *
 * @param launcher its {@code deploy/bin/coffer}
 */
public record Coffer(String name, Path launcher) implements Store {
  private static final JsonMapper JSON = new JsonMapper();

  /** By default, overwritten objects keep their space for ten minutes. */
  private static final String SETTINGS =
      "lifecycle { garbage-interval = 5s, garbage-grace = 10s }\n";

  /** Returns the checkout in a folder; empty if there is none. */
  public static Optional<Coffer> in(Path folder, String name) {
    return Optional.of(folder.resolve("deploy/bin/coffer").toAbsolutePath())
        .filter(Files::isExecutable)
        .map(found -> new Coffer(name, found));
  }

  @Override
  public void start(Cluster cluster) throws IOException, InterruptedException {
    var settings = Files.writeString(cluster.folder().resolve("coffer.conf"), SETTINGS);
    var join = new ArrayList<String>();
    var printed = cluster.size() == 1 ? "" : init(cluster);
    for (int node = 0; node < cluster.size(); node++) {
      var words = words("serve", cluster, node);
      words.add("--config=" + settings);
      cluster.drives(node).stream().skip(1).forEach(drive -> words.add("--drive=" + drive));
      words.addAll(join);
      cluster.launch(command(words, cluster, node));
      if (node == 0 && cluster.size() > 1) {
        cluster.await(node, readyPath(), page -> true);
        join.add("--join=" + cluster.endpoint(0).host() + ":" + cluster.clusterPort(0));
        join.add("--cluster-id=" + value(printed, "cluster"));
        join.add("--token=" + value(printed, "token"));
      }
    }
    awaitHealthy(cluster);
  }

  @Override
  public int leader(Cluster cluster) throws IOException {
    var status = JSON.readTree(cluster.page(0, statusPath()).text());
    var leader = find(status.path("groups"), "name", "region").path("leader").asText();
    var url = find(status.path("nodes"), "id", leader).path("url").asText();
    return IntStream.range(0, cluster.size())
        .filter(node -> url.endsWith(":" + cluster.endpoint(node).port()))
        .findFirst()
        .orElseThrow(() -> new IOException("the status names no leader"));
  }

  private static JsonNode find(JsonNode array, String field, String value) {
    return array
        .valueStream()
        .filter(element -> element.path(field).asText().equals(value))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  @Override
  public void awaitHealthy(Cluster cluster) throws IOException, InterruptedException {
    for (int node = 0; node < cluster.size(); node++) {
      cluster.await(node, readyPath(), page -> true);
    }
    for (int node = 0; node < cluster.size(); node++) {
      cluster.await(node, statusPath(), page -> isComplete(page, cluster.size()));
    }
  }

  private static boolean isComplete(String page, int nodes) throws IOException {
    var status = JSON.readTree(page);
    return status.path("healthy").asBoolean()
        && (nodes == 1 || status.path("layout").findValuesAsText("code").contains("5+4"));
  }

  private String init(Cluster cluster) throws IOException, InterruptedException {
    return Cluster.output(command(words("init", cluster, 0), cluster, 0));
  }

  private static String value(String printed, String name) throws IOException {
    return printed
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> line.substring(name.length()).strip())
        .findFirst()
        .orElseThrow(() -> new IOException("coffer init printed no " + name));
  }

  private static List<String> words(String name, Cluster cluster, int node) {
    var endpoint = cluster.endpoint(node);
    var words = new ArrayList<>(List.of(name));
    words.add("--data=" + cluster.drives(node).getFirst());
    words.add("--host=" + endpoint.host());
    words.add("--port=" + endpoint.port());
    words.add("--zone=zone" + (node + 1) + "-az1");
    if (cluster.size() > 1) {
      words.add("--cluster-host=" + endpoint.host());
      words.add("--cluster-port=" + cluster.clusterPort(node));
    }
    if (endpoint.tls()) {
      words.add("--tls-certificate-file=" + cluster.certificate().chain());
      words.add("--tls-key-file=" + cluster.certificate().key());
    }
    return words;
  }

  private ProcessBuilder command(List<String> words, Cluster cluster, int node) {
    var pauses = "-Xlog:safepoint:file=%s::filecount=0".formatted(cluster.pauseLog(node));
    var collections = cluster.heap(node).jvmOption();
    // Beside MinIO the address is not loopback, but only the benchmark's namespace reaches it.
    var options = String.join(" ", pauses, collections, "-Dcoffer.private-network=true");
    var command = new Launcher(launcher, cluster.root(), cluster.folder()).prebuilt(options, words);
    command.environment().put("COFFER_MEMORY", cluster.setup().budgetMib() + "MiB");
    return command;
  }

  @Override
  public String readyPath() {
    return "/-/ready";
  }

  @Override
  public String statusPath() {
    return "/-/status";
  }

  @Override
  public Optional<Set<String>> conditions(String status) throws IOException {
    var conditions = JSON.readTree(status).path("conditions");
    if (!conditions.isArray()) {
      throw new IOException("not a status: " + status);
    }
    return Optional.of(
        conditions.valueStream().map(one -> one.path("name").asText()).collect(Collectors.toSet()));
  }

  @Override
  public Records records(Cluster cluster) throws IOException {
    var files = new ArrayList<NodeRecords.NodeFiles>();
    for (int node = 0; node < cluster.size(); node++) {
      files.add(
          new NodeRecords.NodeFiles(
              cluster.drives(node).getFirst(), cluster.log(node), cluster.pauseLog(node)));
    }
    return new NodeRecords(files);
  }
}
