package coffer.rig;

import static coffer.rig.OptionRange.check;
import static coffer.rig.OptionRange.checkOrNone;

import coffer.rig.measure.Healing;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code rig healing}, which measures how fast a node recovers lost data. */
@Command(
    name = "healing",
    description = {
      "Measures how fast a node recovers lost data.",
      "",
      "It fills a zone of three nodes, deletes the data of one, and prints how fast the replicas"
          + " are copied back, beside the rate of the PUTs and of the disk."
    })
final class HealingCommand implements Callable<Integer> {
  @Option(
      names = "--large-mib",
      paramLabel = "N",
      description = "MiB of objects of 8 MiB each (default: ${DEFAULT-VALUE})")
  private int large = 2048;

  @Option(
      names = "--small-mib",
      paramLabel = "N",
      description = "MiB of objects of 256 KiB each (default: ${DEFAULT-VALUE})")
  private int small = 1024;

  @Option(
      names = "--tiny-mib",
      paramLabel = "N",
      description = "MiB of objects of 16 KiB each (default: ${DEFAULT-VALUE})")
  private int tiny = 0;

  @Option(
      names = "--load",
      paramLabel = "N",
      description = "clients at each other node, whose p99 is reported (default: ${DEFAULT-VALUE})")
  private int load = 0;

  /** Options of {@code rig failover}, accepted without effect. */
  @Option(
      names = {"--kills", "--clients"},
      hidden = true)
  private int killed = 1;

  @Mixin private MeasureFolder folder = new MeasureFolder();

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkOrNone("--large-mib", large, 1 << 20);
    checkOrNone("--small-mib", small, 1 << 20);
    checkOrNone("--tiny-mib", tiny, 1 << 20);
    checkOrNone("--load", load, 100);
    if (large < 8 && small == 0 && tiny == 0) {
      throw new IllegalArgumentException("these sizes make no object");
    }
    check("--kills", killed, 10_000);
    Healing.run(folder.print(), new Healing.Plan(large, small, tiny, load));
    return Main.HOLDS;
  }
}
