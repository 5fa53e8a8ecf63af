package coffer.rig.soak;

import coffer.lab.cluster.FolderTree;
import coffer.rig.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A soak: one trial after the other, each in a folder of its own, which is kept only if it fails.
 * {@code soak.txt} has the report after each trial, so that an aborted soak leaves one too.
 */
public final class Soak {
  /** More failed trials would fill the disk with the same finding. */
  static final int FAILURES_MAX = 10;

  /** Makes the run of a trial. */
  public interface Runner {
    TrialResult run(Trial trial, Path folder) throws IOException, InterruptedException;
  }

  private final SoakPlan plan;
  private final List<FaultKind> kinds;
  private final Path folder;
  private final Runner runner;
  private final LongSupplier clock;
  private final Consumer<String> progress;
  private volatile boolean stopped;

  /**
   * @param kinds that the report lists
   * @param clock in ns
   * @param progress receives a line before and after each trial
   */
  public Soak(
      SoakPlan plan,
      List<FaultKind> kinds,
      Path folder,
      Runner runner,
      LongSupplier clock,
      Consumer<String> progress) {
    this.plan = plan;
    this.kinds = List.copyOf(kinds);
    this.folder = folder;
    this.runner = runner;
    this.clock = clock;
    this.progress = progress;
  }

  /** Begins trials until the time is over, their number is reached, or too many have failed. */
  public SoakReport run(Duration time, int trialsMax) throws IOException, InterruptedException {
    long begin = clock.getAsLong();
    var results = new ArrayList<TrialResult>();
    while (true) {
      results.add(run(plan.next()));
      var report = new SoakReport(kinds, results, Duration.ofNanos(clock.getAsLong() - begin));
      Files.writeString(folder.resolve("soak.txt"), report.page());
      if (report.time().compareTo(time) >= 0
          || results.size() >= trialsMax
          || report.failed().size() >= FAILURES_MAX) {
        return report;
      }
    }
  }

  /** Makes {@link #run} throw once the running trial ends, whose result then says nothing. */
  public void stop() {
    stopped = true;
  }

  private TrialResult run(Trial trial) throws IOException, InterruptedException {
    var own = folder.resolve("seed-" + trial.seed());
    if (Files.exists(own)) {
      throw new IOException(own + " is left from another soak: remove it, or choose another --out");
    }
    Files.createDirectories(own);
    Files.writeString(own.resolve("command.txt"), trial.command() + "\n");
    progress.accept(trial.command());
    TrialResult result;
    try {
      result = runner.run(trial, own);
    } catch (IOException | RuntimeException failed) {
      result = new TrialResult(trial, Map.of(), List.of("the run failed: " + failed));
    }
    if (stopped) {
      throw new InterruptedException("the soak was stopped");
    }
    if (result.passed()) {
      FolderTree.delete(own);
      progress.accept("seed " + trial.seed() + " holds");
    } else {
      progress.accept("seed " + trial.seed() + " FAILED " + result.failures() + ", see " + own);
    }
    return result;
  }
}
