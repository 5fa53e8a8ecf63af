package coffer.rig;

import static coffer.rig.OptionRange.check;

import coffer.rig.measure.Failover;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code rig failover}, which measures how long writes pause when a node is killed. */
@Command(
    name = "failover",
    description = {
      "Measures how long writes pause when a node is killed.",
      "",
      "In a zone of three nodes, it kills the leader of the zone's Raft group and followers in"
          + " turn, while clients of the AWS SDK write objects of 4 KiB to the other two nodes."
    },
    exitCodeList = {
      "0:the SDK's retries hid every error",
      "1:an error reached a client",
      "2:the measurement failed"
    })
final class FailoverCommand implements Callable<Integer> {
  @Option(
      names = "--kills",
      paramLabel = "N",
      description = "kills of the leader, and as many of followers (default: ${DEFAULT-VALUE})")
  private int kills = 20;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "clients per node (default: ${DEFAULT-VALUE})")
  private int clients = 2;

  /** Options of {@code rig healing}, accepted without effect. */
  @Option(
      names = {"--large-mib", "--small-mib"},
      hidden = true)
  private int filled = 1;

  @Mixin private MeasureFolder folder = new MeasureFolder();

  @Override
  public Integer call() throws IOException, InterruptedException {
    check("--kills", kills, 10_000);
    check("--clients", clients, 100);
    check("--large-mib", filled, 1 << 20);
    return Failover.run(folder.print(), clients, kills) ? Main.HOLDS : Main.VIOLATED;
  }
}
