package coffer.rig;

import coffer.lab.cluster.Topology;
import coffer.rig.check.Finding;
import coffer.rig.sabotage.Sabotage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kms.model.NotFoundException;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;

/**
 * A test of the rig with planted bugs. Each bug runs in a cluster of one zone and three nodes, or
 * on one node with six drives, where a short run must detect it by the expected check.
 */
final class SabotageRun {
  private static final String SETTING = "rig.sabotage";
  private static final Duration HEALING = Duration.ofSeconds(40);
  private static final int TRIES = 2;

  private final List<Sabotage> bugs;
  private final Path folder;
  private final long seed;

  /**
   * @param folder for a subfolder per run
   * @param seed of the first run with each bug
   */
  SabotageRun(List<Sabotage> bugs, Path folder, long seed) {
    this.bugs = bugs;
    this.folder = folder;
    this.seed = seed;
  }

  /** Whether all bugs were detected. */
  boolean run() throws IOException, InterruptedException {
    var lines = new ArrayList<String>();
    boolean detected = true;
    for (var bug : bugs) {
      var line = "";
      boolean found = false;
      for (int attempt = 0; attempt < TRIES && !found; attempt++) {
        line = judge(bug, seed + attempt);
        found = line.startsWith("detected");
      }
      lines.add("%-28s %s".formatted(bug.word(), line));
      System.out.println("rig: " + lines.getLast());
      detected &= found;
    }
    System.out.println();
    lines.forEach(System.out::println);
    return detected;
  }

  private String judge(Sabotage bug, long number) throws IOException, InterruptedException {
    System.setProperty(SETTING, bug.word());
    try {
      var offences = judge(options(bug, number));
      var expected = bug.detectedBy().finding();
      if (offences.isEmpty()) {
        return "NOT detected: all checks passed";
      }
      return offences.contains(expected)
          ? "detected by: " + expected
          : "NOT detected by: " + expected + ", only by: " + offences;
    } catch (NoSuchBucketException | NotFoundException lost) {
      // The buckets or the key are gone, although their creation was acknowledged.
      return bug.detectedBy() == Sabotage.Check.LINEARIZABILITY
          ? "detected while creating the buckets: " + lost.getMessage()
          : "NOT detected: cannot create the buckets: " + lost.getMessage();
    } catch (SdkException refused) {
      return "NOT detected: cannot create the buckets: " + refused.getMessage();
    } catch (IOException failed) {
      return "NOT detected: " + failed.getMessage();
    } finally {
      System.clearProperty(SETTING);
    }
  }

  /** Returns the names of the checks that failed. */
  private List<String> judge(RunOptions options) throws IOException, InterruptedException {
    return LocalTestBed.run(options, HEALING).findings().stream()
        .filter(finding -> finding.status() == Finding.Status.VIOLATED)
        .map(Finding::check)
        .toList();
  }

  private RunOptions options(Sabotage bug, long number) {
    return RunOptions.ofStarted(
        number,
        Duration.ofSeconds(bug.seconds()),
        List.of(bug.faults().split(",")),
        bug.needsShards() ? new Topology(1, 1, 6) : new Topology(1, 3),
        8,
        60,
        folder.resolve(bug.word() + "-" + number));
  }
}
