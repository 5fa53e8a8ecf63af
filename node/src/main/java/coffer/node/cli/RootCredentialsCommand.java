package coffer.node.cli;

import coffer.node.admin.ServingNode;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.config.RootCredentials;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code coffer root-credentials rotate}. */
@Command(
    name = "root-credentials",
    customSynopsis = "coffer root-credentials rotate [OPTIONS]",
    description = {
      "Replaces the generated root credentials on all nodes, and revokes their sessions.",
      "The node must be running. The new credentials are in the file root-credentials in each data"
          + " folder."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class RootCredentialsCommand implements Runnable {
  @Parameters(arity = "0..1", hidden = true)
  private @Nullable String action;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    if (!"rotate".equals(action)) {
      throw new StartException("coffer root-credentials needs rotate");
    }
    var data = folder.settings().data();
    switch (rotate(data)) {
      case Rotation.Failed(var reason) -> throw new StartException(reason);
      case Rotation.Done(var accessKeyId, var everywhere) -> {
        System.out.println("coffer: the old root credentials and their sessions are revoked");
        if (!everywhere) {
          System.out.println(
              "coffer: a node does not answer, and accepts them until it has caught up: see coffer"
                  + " status");
        }
        System.out.println("coffer: to use the new access key " + accessKeyId + ":");
        System.out.println("  set -a; . " + RootCredentials.file(data) + "; set +a");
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
