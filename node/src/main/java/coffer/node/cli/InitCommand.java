package coffer.node.cli;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.RememberedStore;
import coffer.node.config.StartException;
import coffer.node.start.ClusterFolder;
import java.time.Clock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer init}. */
@Command(
    name = "init",
    description = {
      "Creates the data folder of a cluster's first node, and prints the cluster id and a join"
          + " token.",
      "Requires --cluster-host. Further drives are given to coffer serve."
    })
final class InitCommand implements Runnable {
  @Mixin private NodeOptions options = new NodeOptions();

  @Override
  public void run() {
    if (!options.drives().isEmpty()) {
      throw new StartException(
          "coffer init creates only the data folder: give --drive to coffer serve");
    }
    var remembered = new RememberedStore(NodeConfiguration.of(options, System.getenv()));
    var configuration = remembered.configuration();
    var token =
        remembered.open(
            () -> ClusterFolder.init(configuration, Clock.systemUTC()), _ -> configuration.data());
    System.out.println("cluster " + token.clusterId());
    System.out.println("token " + token.token());
  }
}
