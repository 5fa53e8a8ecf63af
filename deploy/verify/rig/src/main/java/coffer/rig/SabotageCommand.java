package coffer.rig;

import coffer.rig.sabotage.Sabotage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code rig sabotage}, which tests the rig with planted bugs. */
@Command(
    name = "sabotage",
    description = "Plants bugs into nodes, one at a time, and reports whether a run detects them.",
    exitCodeList = {"0:all bugs were detected", "1:a bug was not detected", "2:a run failed"})
final class SabotageCommand implements Callable<Integer> {
  @Option(
      names = "--only",
      paramLabel = "BUG,..",
      description = {"bugs to plant (default: all):", "${COMPLETION-CANDIDATES}"},
      completionCandidates = Bugs.class)
  private Optional<String> only = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "seed of the first run with each bug (default: ${DEFAULT-VALUE})")
  private long seed = 1;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "folder for the runs (default: ${DEFAULT-VALUE})")
  private Path folder = Path.of(System.getProperty("java.io.tmpdir"), "coffer-rig-sabotage");

  /** The names of all bugs. */
  static final class Bugs implements Iterable<String> {
    @Override
    public java.util.Iterator<String> iterator() {
      return Arrays.stream(Sabotage.values()).map(Sabotage::word).iterator();
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var bugs =
        only.map(words -> Arrays.stream(words.split(",")).map(Sabotage::of).toList())
            .orElseGet(() -> List.of(Sabotage.values()));
    return new SabotageRun(bugs, folder, seed).run() ? Main.HOLDS : Main.VIOLATED;
  }
}
