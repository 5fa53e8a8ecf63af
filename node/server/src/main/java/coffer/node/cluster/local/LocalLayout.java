package coffer.node.cluster.local;

import coffer.durable.DurableFile;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The size and ports of a local cluster.
 *
 * @param nodes per zone
 * @param drives of each node, with its data folder
 * @param port S3 port of the first node; the others use the next ports, zone by zone
 */
public record LocalLayout(int zones, int nodes, int drives, int port) {

  /**
   * Whether an existing cluster can grow to this layout. Ports are assigned zone by zone, so that
   * only zones can be added, or nodes to a single zone, or drives.
   */
  boolean includes(LocalLayout existing) {
    return port == existing.port
        && drives >= existing.drives
        && zones >= existing.zones
        && (nodes == existing.nodes
            || existing.zones == 1 && zones == 1 && nodes >= existing.nodes);
  }

  static Optional<LocalLayout> read(Path folder) {
    var file = folder.resolve("layout");
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    var properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
      return Optional.of(
          new LocalLayout(
              Integer.parseInt(properties.getProperty("zones", "")),
              Integer.parseInt(properties.getProperty("nodes", "")),
              Integer.parseInt(properties.getProperty("drives", "1")),
              Integer.parseInt(properties.getProperty("port", ""))));
    } catch (IOException | IllegalArgumentException unreadable) {
      throw new StartException(file + " cannot be read: " + Reason.of(unreadable));
    }
  }

  void write(Path folder) throws IOException {
    var text =
        "zones=" + zones + "\nnodes=" + nodes + "\ndrives=" + drives + "\nport=" + port + "\n";
    DurableFile.replace(folder.resolve("layout"), text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return Count.of(zones, "zone")
        + " of "
        + Count.of(nodes, "node")
        + (drives == 1 ? "" : " with " + drives + " drives")
        + ", ports from "
        + port;
  }
}
