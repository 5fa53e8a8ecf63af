package coffer.node.cli;

import coffer.node.config.StartException;
import picocli.CommandLine.Command;

/**
 * The entry of {@code coffer lab} in the list of commands. The launcher starts the lab, which is
 * another program: nodes have none of its classes.
 */
@Command(
    name = "lab",
    customSynopsis = "coffer lab COMMAND [OPTIONS]",
    description =
        "Runs a local cluster and injects faults into its nodes, zones, disks and keys; see coffer"
            + " lab --help.")
final class LabCommand implements Runnable {
  @Override
  public void run() {
    throw new StartException("the lab is started by the script bin/coffer");
  }
}
