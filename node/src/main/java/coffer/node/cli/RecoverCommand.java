package coffer.node.cli;

import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.cluster.recover.Operator;
import coffer.node.cluster.recover.Recovery;
import coffer.node.config.DataFolder;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.node.peer.PeerNetwork;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer recover}. */
@LocalOnly("it must work without a quorum")
@Command(
    name = "recover",
    description = {
      "Salvages a damaged index, or forms a new quorum after most voters were lost.",
      "On a stopped node, it checks each log and index that no other node has, saves what can be"
          + " read, and abandons missing parts. For a new quorum, start all surviving nodes, then"
          + " run this on the data folder of one of them. It shows what may be lost and asks for"
          + " confirmation."
    })
final class RecoverCommand implements Runnable, Operator {
  /** A node that restarts itself, as survivors do, is away for up to 20 s. */
  private static final Duration WAIT = Duration.ofSeconds(30);

  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "how long a node must be unreachable to count as lost (default: 30s)")
  private @Nullable String wait;

  @Option(
      names = "--without-index-nodes",
      description = "if no index node survives: gives their buckets up, and recovers the others")
  private boolean withoutIndexNodes;

  @Option(names = "--yes", description = "does not ask for confirmation")
  private boolean yes;

  @Override
  public void run() {
    var patience = wait == null ? WAIT : Quantities.duration("--wait", wait);
    var settings = folder.settings();
    if (DataFolder.exists(settings.data()) && DataFolder.inUse(settings.data())) {
      Recovery.run(settings, PeerNetwork.SOCKETS, patience, this);
      return;
    }
    Recovery.ofStopped(folder.configured(), patience, this);
  }

  @Override
  public void tell(String line) {
    System.out.println(line);
  }

  @Override
  public void requireConsent() {
    requireConsent(yes);
  }

  @Override
  public boolean givesUpIndexNodes() {
    return withoutIndexNodes;
  }

  static void requireConsent(boolean yes) {
    if (yes) {
      return;
    }
    var answer = IO.readln("Type yes to continue: ");
    if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
      throw new StartException("not confirmed; nothing was changed. In a script, use --yes");
    }
  }
}
