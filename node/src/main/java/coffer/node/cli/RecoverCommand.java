package coffer.node.cli;

import coffer.node.cluster.recover.Operator;
import coffer.node.cluster.recover.Recovery;
import coffer.node.config.StartException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer recover}. */
@Command(
    name = "recover",
    description = {
      "Forms a new quorum after most voters of a group were lost for good.",
      "Start all nodes that are left, and run it with the folder of one. With the folder of a node"
          + " that refuses to start, it gives up the parts that are missing. It shows what may be"
          + " lost, and asks first."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class RecoverCommand implements Runnable, Operator {
  /** A node that restarts itself, as survivors do, is away for up to 20 s. */
  private static final Duration WAIT = Duration.ofSeconds(30);

  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "how long a node must be silent to count as lost (default: 30s)")
  private @Nullable String wait;

  @Option(names = "--yes", description = "does not ask for confirmation")
  private boolean yes;

  @Override
  public void run() {
    Recovery.run(
        folder.settings(), wait == null ? WAIT : Quantities.duration("--wait", wait), this);
  }

  @Override
  public void tell(String line) {
    System.out.println(line);
  }

  @Override
  public void requireConsent() {
    if (yes) {
      return;
    }
    var answer = IO.readln("Type yes to go on: ");
    if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
      throw new StartException("not confirmed; nothing was changed. --yes confirms in a script");
    }
  }
}
