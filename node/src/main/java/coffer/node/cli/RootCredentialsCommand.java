package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.admin.CredentialRoutes;
import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.config.RootCredentials;
import coffer.node.config.StartException;
import coffer.node.peer.FolderSocket;
import coffer.stage.Reason;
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
      var rotated = rotate(data);
      System.out.println("coffer: the old root credentials and their sessions are revoked");
      System.out.println("coffer: to use the new access key " + rotated.accessKeyId() + ":");
      System.out.println("  set -a; . " + RootCredentials.file(data) + "; set +a");
      requireEverywhere(rotated.everywhere());
    }
  }

  private static CredentialRoutes.Rotated rotate(Path data) {
    if (!FolderSocket.ADMIN.isServed(data)) {
      throw new StartException(
          "no node serves "
              + data
              + ", so nothing was changed: start it, and run this as its user");
    }
    try (var admin = AdminClient.ofFolder(data)) {
      return admin.call(CredentialRoutes.ROTATE);
    } catch (AdminException failed) {
      if (failed.code().equals(AdminException.UNREACHABLE)) {
        throw new StartException("the rotation is not confirmed: " + Reason.of(failed));
      }
      throw failed;
    }
  }

  static void requireEverywhere(boolean everywhere) {
    if (!everywhere) {
      throw new StartException(
          "a node does not answer, and accepts the old credentials until it has caught up: see"
              + " coffer status");
    }
  }
}
