package coffer.node.cli;

import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.node.peer.route.WireJson;
import coffer.node.start.ClusterFolder;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer token}. */
@LocalOnly("it signs the token with the root key")
@Command(
    name = "token",
    description = "Prints a token that allows nodes to join the cluster; valid for an hour.")
final class TokenCommand implements Runnable {
  private static final Duration VALIDITY_MAX = Duration.ofDays(7);

  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(names = "--json", description = "prints JSON instead of text")
  private boolean json;

  @Option(
      names = "--valid-for",
      paramLabel = "TIME",
      description = "how long the token admits nodes, up to 7d (default: 1h)")
  private @Nullable String validFor;

  private Duration validity() {
    if (validFor == null) {
      return ClusterFolder.TOKEN_VALIDITY;
    }
    var validity = Quantities.duration("--valid-for", validFor);
    if (!validity.isPositive() || validity.compareTo(VALIDITY_MAX) > 0) {
      throw new StartException("--valid-for " + validFor + ": expected 1s to 7d");
    }
    return validity;
  }

  @Override
  public void run() {
    var validity = validity();
    var token = ClusterFolder.token(folder.settingsWithKey(), validity, Clock.systemUTC()).token();
    System.out.println(json ? WireJson.text(Map.of("token", token)) : token);
  }
}
