package coffer.node.cli;

import coffer.kms.stage.Reason;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.DriveReport;
import coffer.node.cluster.status.StatusPage;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.DataFolder;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer ok-to-stop}. */
@Command(
    name = "ok-to-stop",
    customSynopsis = "coffer ok-to-stop (node ID | zone ZONE | drive DRIVE) [OPTIONS]",
    description = {
      "Tells whether a node, zone or drive can be stopped now, with all objects still served.",
      "Exits with 0 if so, and with 1 if not or if that is unknown. It changes nothing.",
      "DRIVE is the id or the folder of a drive, or data for the data folder."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class OkToStopCommand implements Runnable {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--node",
      paramLabel = "ID",
      description = "drive: its node, if several have a drive in that folder")
  private @Nullable String node;

  @Option(
      names = "--wait",
      paramLabel = "AGE",
      description = "asks again for so long until the answer is yes, for example 30m")
  private @Nullable String wait;

  @Option(
      names = "--ignore-directory-buckets",
      description = "accepts that the directory buckets of the zone become unavailable")
  private boolean ignoresDirectoryBuckets;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "S3 endpoint of any node, instead of the node in the data folder")
  private @Nullable URI url;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    if (words.size() != 2 || !List.of("node", "zone", "drive").contains(words.getFirst())) {
      throw new StartException(
          "coffer ok-to-stop needs node ID, zone ZONE or drive DRIVE, one at a time");
    }
    if (node != null && !words.getFirst().equals("drive")) {
      throw new StartException("--node is an option of coffer ok-to-stop drive");
    }
    var limit = wait == null ? Duration.ZERO : Quantities.age("--wait", wait);
    require(String.join(" ", words), this::objections, limit);
    System.out.println("coffer: ok to stop " + String.join(" ", words));
  }

  /** Asks until there is no objection; throws the last ones when the time is up. */
  static void require(String subject, Supplier<List<String>> objections, Duration limit) {
    long start = System.nanoTime();
    for (var open = objections.get(); !open.isEmpty(); open = objections.get()) {
      if (Duration.ofNanos(System.nanoTime() - start).compareTo(limit) >= 0) {
        throw new StartException(refusal(subject, open));
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  static String refusal(String subject, List<String> objections) {
    return "not ok to stop " + subject + ": " + String.join("; ", objections);
  }

  private List<String> objections() {
    var data = folder.settings().data();
    ClusterStatus status;
    try {
      status =
          url == null
              ? LayoutCommand.status(data)
              : StatusPage.ask(url, StatusCommand.authorityIn(data));
    } catch (StartException silent) {
      // In a rolling restart, the node that is asked may still be starting.
      return List.of(Reason.of(silent));
    }
    var check = new StopCheck(status, !ignoresDirectoryBuckets);
    var name = words.getLast();
    return switch (words.getFirst()) {
      case "node" -> check.node(name);
      case "zone" -> check.zone(name);
      default -> check.drive(drive(name), Optional.ofNullable(node).or(() -> owner(name, status)));
    };
  }

  /** The path of a data folder also tells its node. */
  private Optional<String> owner(String word, ClusterStatus status) {
    return status.nodes().size() > 1
            && !word.equals(DriveReport.DATA_FOLDER)
            && drive(word).equals(DriveReport.DATA_FOLDER)
        ? Optional.of(DataFolder.openUnlocked(folder.configured().data()).nodeId())
        : Optional.empty();
  }

  /** The status does not have the path of the data folder. */
  private String drive(String word) {
    var data = folder.configured().data();
    var name = DriveCommand.drive(word, data);
    return name.equals(DriveCommand.drive(DriveReport.DATA_FOLDER, data))
        ? DriveReport.DATA_FOLDER
        : name;
  }
}
