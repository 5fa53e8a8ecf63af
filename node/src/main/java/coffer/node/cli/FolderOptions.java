package coffer.node.cli;

import coffer.node.config.NodeOptions;
import coffer.node.config.NodeSettings;
import coffer.node.folder.mirror.Home;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that works on an existing data folder. */
final class FolderOptions {
  static final String DRIVE =
      "a drive of that node, by which it is found if its data folder is lost; may be repeated";

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "data folder of a node on this machine (default: data)")
  private @Nullable String data;

  @Option(names = "--drive", paramLabel = "DIR", description = DRIVE)
  private List<String> drives = new ArrayList<>();

  @Option(names = "--config", paramLabel = "FILE", description = "configuration file of that node")
  private @Nullable String config;

  /**
   * Options of {@code coffer serve}, accepted without effect because scripts pass them to all
   * commands.
   */
  @Option(
      names = {
        "--port",
        "--host",
        "--zone",
        "--domain",
        "--tls-certificate-file",
        "--tls-key-file",
        "--trusted-proxy",
        "--cluster-host",
        "--cluster-port",
        "--join",
        "--cluster-id",
        "--cluster-id-file",
        "--token"
      },
      hidden = true)
  private List<String> unused = new ArrayList<>();

  @Option(names = "--tls", hidden = true)
  private boolean unusedFlag;

  /** With the folder that the node runs from, which may be a mirror of its data folder. */
  NodeSettings settings() {
    return Home.find(configured());
  }

  NodeSettings configured() {
    return NodeSettings.of(NodeOptions.ofFolder(data, config, drives), System.getenv());
  }
}
