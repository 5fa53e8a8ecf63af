package coffer.node.cli;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.clock.Confirmation;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code coffer clock confirm}. */
@Command(
    name = "clock",
    customSynopsis = "coffer clock confirm [OPTIONS]",
    description = "Confirms that the clock of a running node is correct, so that expiry resumes.",
    sortOptions = false,
    usageHelpWidth = 100)
final class ClockCommand implements Runnable {
  @Parameters(arity = "0..1", hidden = true)
  private @Nullable String action;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    if (!"confirm".equals(action)) {
      throw new StartException("coffer clock needs confirm");
    }
    var data = folder.settings().data();
    DataFolder.openUnlocked(data);
    try {
      if (!Confirmation.ask(data)) {
        throw new StartException(
            "no node is running in " + data + ": start it, then confirm its clock");
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot confirm the clock in " + data, failed);
    }
    System.out.println("coffer: clock confirmed; expiry resumes");
  }
}
