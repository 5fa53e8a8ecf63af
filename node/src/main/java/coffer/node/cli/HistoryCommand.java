package coffer.node.cli;

import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.folder.mirror.Histories;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer history}. */
@LocalOnly("it reads the drives themselves")
@Command(
    name = "history",
    description = {
      "Shows the histories on a standalone node's drives, or keeps one of them.",
      "Drives that have run without each other have two. The command then exits with 1."
    })
final class HistoryCommand implements Runnable {
  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description = "keeps the history of this drive, and gives up the other; stop the node first")
  private @Nullable String keep;

  @Option(names = "--yes", description = "does not ask for confirmation")
  private boolean yes;

  @Override
  public void run() {
    if (keep != null) {
      var drive = UserPath.of(keep).toAbsolutePath().normalize();
      Histories.keep(
          folder.configured(),
          drive,
          System.out::println,
          () -> RecoverCommand.requireConsent(yes));
    } else if (yes) {
      throw new StartException("--yes needs --keep");
    } else if (Histories.show(folder.configured(), System.out::println)) {
      throw new StartException(
          "the histories have diverged: stop the node, and add --keep with a drive of the one to"
              + " keep");
    }
  }
}
