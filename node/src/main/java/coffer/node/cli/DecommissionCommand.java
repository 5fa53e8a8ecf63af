package coffer.node.cli;

import coffer.node.config.StartException;
import coffer.node.start.Decommissioning;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer decommission}. */
@Command(
    name = "decommission",
    description = {
      "Moves a node's data to the other nodes and removes the node from the cluster.",
      "Returns when all data has been moved. If interrupted, run it again."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class DecommissionCommand implements Runnable {
  @Option(
      names = "--node",
      paramLabel = "ID",
      description = "id of the node to remove, as coffer status shows it")
  private @Nullable String node;

  @Option(
      names = "--accept-loss",
      description = "removes a node that is down even if objects cannot be read without it")
  private boolean acceptLoss;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    var id = node;
    if (id == null) {
      throw new StartException("--node needs the id of a node: coffer status shows them");
    }
    new Decommissioning(folder.settings(), System.out::println).run(id, acceptLoss);
  }
}
