package coffer.node.cli;

import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.OffsetClock;
import coffer.node.start.ClusterFolder;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer token}. */
@LocalOnly("it signs the token with the root key")
@Command(
    name = "token",
    description = "Prints a token that allows nodes to join the cluster; valid for 24 hours.")
final class TokenCommand implements Runnable {
  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(names = "--json", description = "prints JSON instead of text")
  private boolean json;

  @Override
  public void run() {
    var token = ClusterFolder.token(folder.settings(), OffsetClock.system()).token();
    System.out.println(json ? StatusPage.json(Map.of("token", token)) : token);
  }
}
