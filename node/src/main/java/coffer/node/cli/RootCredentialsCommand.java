package coffer.node.cli;

import coffer.node.admin.ServingNode;
import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.config.RootCredentials;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer root-credentials rotate}. */
@LocalOnly("it handles the root credentials")
@Command(
    name = "root-credentials",
    description = "Replaces the generated root credentials.",
    subcommands = RootCredentialsCommand.Rotate.class)
final class RootCredentialsCommand {
  @Command(
      name = "rotate",
      description = {
        "Replaces the generated root credentials on all nodes, and revokes their sessions.",
        "The node must be running. The new credentials are in the file root-credentials in each"
            + " data folder."
      })
  static final class Rotate implements Runnable {
    @Mixin private FolderOptions folder = new FolderOptions();

    @Override
    public void run() {
      var data = folder.settings().data();
      switch (rotate(data)) {
        case Rotation.Failed(var reason) -> throw new StartException(reason);
        case Rotation.Done(var accessKeyId, var everywhere) -> {
          System.out.println("coffer: the old root credentials and their sessions are revoked");
          if (!everywhere) {
            System.out.println(
                "coffer: a node does not answer, and accepts them until it has caught up: see"
                    + " coffer status");
          }
          System.out.println("coffer: to use the new access key " + accessKeyId + ":");
          System.out.println("  set -a; . " + RootCredentials.file(data) + "; set +a");
        }
      }
    }
  }

  private static Rotation rotate(Path data) {
    try (var node = ServingNode.of(data).orElseThrow(() -> notServed(data))) {
      return node.rotateRootCredentials();
    } catch (IOException gone) {
      throw new StartException(
          "the rotation is not confirmed: the node in "
              + data
              + " has stopped, or runs an earlier release");
    }
  }

  private static StartException notServed(Path data) {
    return new StartException(
        "no node serves " + data + ", so nothing was changed: start it, and run this as its user");
  }
}
