package coffer.node.cli;

import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.config.OffsetClock;
import coffer.node.start.ClusterFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer token}. */
@LocalOnly("it signs the token with the root key")
@Command(
    name = "token",
    description = "Prints a token that allows nodes to join the cluster; valid for 24 hours.")
final class TokenCommand implements Runnable {
  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    System.out.println(ClusterFolder.token(folder.settings(), OffsetClock.system()).token());
  }
}
