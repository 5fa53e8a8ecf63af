package coffer.node.cli;

import coffer.node.admin.storage.StopRoutes.Verdict;
import coffer.node.cli.option.NodeNames;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.DataFolder;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The verbs of {@code coffer ok-to-stop}. They judge the status, as the operation of the admin API
 * does, and so need no credentials where the status is public.
 */
@Command(
    name = "ok-to-stop",
    description = {
      "Tells whether a node, zone or drive can be stopped now, with all objects still served.",
      OkToStopCommand.EXIT
    },
    subcommands = {
      OkToStopCommand.OfNode.class,
      OkToStopCommand.OfZone.class,
      OkToStopCommand.OfDrive.class
    })
final class OkToStopCommand {
  static final String EXIT =
      "Exits with 0 if so, and with 1 if not or if that is unknown. It changes nothing.";

  /** What the verbs share. */
  abstract static class Verb implements Runnable {
    @Option(
        names = "--wait",
        paramLabel = "AGE",
        description = "asks again for so long until the answer is yes, for example 30m")
    private @Nullable String wait;

    @Option(
        names = "--ignore-directory-buckets",
        description = "accepts that the directory buckets of the zone become unavailable")
    private boolean ignoresDirectoryBuckets;

    @Mixin StoreOptions store = new StoreOptions();

    /** Asks until there is no objection; throws the last ones when the time is up. */
    void require(String subject, Function<StopCheck, List<String>> check) {
      var limit = wait == null ? Duration.ZERO : Quantities.age("--wait", wait);
      Function<ClusterStatus, List<String>> judge =
          status -> check.apply(new StopCheck(status, !ignoresDirectoryBuckets));
      var polls = new Polls();
      for (var open = objections(store, judge); !open.isEmpty(); open = objections(store, judge)) {
        if (polls.elapsed().compareTo(limit) >= 0) {
          store.print(Verdict.of(open), () -> "");
          throw new StartException(refusal(subject, open));
        }
        polls.pause();
      }
      store.confirm(Verdict.of(List.of()), "ok to stop " + subject);
    }

    void refuseNodeOption() {
      if (store.node().isPresent()) {
        throw new StartException("--node is an option of coffer ok-to-stop drive");
      }
    }
  }

  @Command(
      name = "node",
      description = {"Tells whether a node can be stopped.", EXIT})
  static final class OfNode extends Verb {
    @Parameters(paramLabel = "ID", description = "the node, by any name that coffer status shows")
    private String name = "";

    @Override
    public void run() {
      refuseNodeOption();
      require("node " + name, check -> check.node(NodeNames.resolve(check.status(), name).id()));
    }
  }

  @Command(
      name = "zone",
      description = {"Tells whether all nodes of a zone can be stopped.", EXIT})
  static final class OfZone extends Verb {
    @Parameters(paramLabel = "ZONE", description = "the zone, for example zone1-az1")
    private String name = "";

    @Override
    public void run() {
      refuseNodeOption();
      require("zone " + name, check -> check.zone(name));
    }
  }

  @Command(
      name = "drive",
      description = {
        "Tells whether a drive can be taken away.",
        "It needs --node if several nodes have a drive in that folder.",
        EXIT
      })
  static final class OfDrive extends Verb {
    @Parameters(paramLabel = "DRIVE", description = DriveCommand.DRIVE)
    private String name = "";

    @Override
    public void run() {
      require("drive " + name, check -> check.drive(drive(), owner(check.status())));
    }

    /** The path of a data folder also tells its node. */
    private Optional<String> owner(ClusterStatus status) {
      if (store.node().isPresent()) {
        return store.node().map(word -> NodeNames.resolve(status, word).id());
      }
      return status.nodes().size() > 1
              && !name.equals(DriveReport.DATA_FOLDER)
              && drive().equals(DriveReport.DATA_FOLDER)
          ? Optional.of(DataFolder.openUnlocked(store.folderOptions().configured().data()).nodeId())
          : Optional.empty();
    }

    /** The status does not have the path of the data folder. */
    private String drive() {
      if (name.matches(DriveCommand.ID) || name.equals(DriveReport.DATA_FOLDER)) {
        return name;
      }
      var path = DriveCommand.absolute(name);
      var data = DriveCommand.absolute(store.folderOptions().configured().data().toString());
      return path.equals(data) ? DriveReport.DATA_FOLDER : path;
    }
  }

  /** Judges the store's status; that there is none is an objection too. */
  static List<String> objections(StoreOptions store, Function<ClusterStatus, List<String>> judge) {
    ClusterStatus status;
    try {
      status = store.statusOfAnyNode();
    } catch (StartException silent) {
      // In a rolling restart, the node that is asked may still be starting.
      return List.of(Reason.of(silent));
    }
    return judge.apply(status);
  }

  static String refusal(String subject, List<String> objections) {
    return "not ok to stop " + subject + ": " + String.join("; ", objections);
  }
}
