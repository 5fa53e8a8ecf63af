package coffer.bench.overload;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The program {@code minio} from the path, with Coffer's code and a key for SSE-KMS. */
public record Minio() implements Store {
  @Override
  public String name() {
    return "minio";
  }

  @Override
  public void start(Cluster cluster) throws IOException, InterruptedException {
    var key = new byte[32];
    new SecureRandom().nextBytes(key);
    var environment =
        Map.of(
            "MINIO_ROOT_USER",
            cluster.root().accessKeyId(),
            "MINIO_ROOT_PASSWORD",
            cluster.root().secret(),
            "MINIO_KMS_SECRET_KEY",
            "bench:" + Base64.getEncoder().encodeToString(key),
            "MINIO_STORAGE_CLASS_STANDARD",
            cluster.size() == 1 ? "EC:" + cluster.setup().drives() / 3 : "EC:4",
            "MINIO_API_DELETE_CLEANUP_INTERVAL",
            "10s",
            // Allows drives on the root file system.
            "MINIO_CI_CD",
            "1",
            "MINIO_BROWSER",
            "off",
            "MINIO_UPDATE",
            "off");
    var drives = new ArrayList<String>();
    for (int node = 0; node < cluster.size(); node++) {
      var url = cluster.size() == 1 ? "" : cluster.endpoint(node).toString();
      cluster.drives(node).forEach(drive -> drives.add(url + drive));
    }
    for (int node = 0; node < cluster.size(); node++) {
      var endpoint = cluster.endpoint(node);
      var words = new ArrayList<>(List.of("minio", "server", "--quiet"));
      words.add("--certs-dir=" + cluster.certificate().folder());
      words.add("--address=" + endpoint.host() + ":" + endpoint.port());
      words.addAll(drives);
      var command = new ProcessBuilder(words);
      command.environment().putAll(environment);
      cluster.launch(command);
    }
    awaitHealthy(cluster);
  }

  @Override
  public int leader(Cluster cluster) {
    return 0;
  }

  @Override
  public void awaitHealthy(Cluster cluster) throws IOException, InterruptedException {
    for (int node = 0; node < cluster.size(); node++) {
      cluster.await(node, statusPath(), page -> true);
    }
  }

  @Override
  public String readyPath() {
    return "/minio/health/ready";
  }

  @Override
  public String statusPath() {
    return "/minio/health/cluster";
  }

  @Override
  public Optional<Set<String>> conditions(String status) {
    return Optional.empty();
  }

  @Override
  public Records records(Cluster cluster) {
    return Map::of;
  }
}
