package coffer.node.cli;

import coffer.node.admin.ServingNode;
import coffer.node.cli.drive.DrainWatch;
import coffer.node.cli.drive.DriveTable;
import coffer.node.cluster.check.DriveAnswer;
import coffer.node.cluster.check.DriveAnswer.Drive;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.Question.Drive.Action;
import coffer.node.cluster.status.DriveReport;
import coffer.node.cluster.status.StatusPage;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.folder.mirror.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer drive}. */
@Command(
    name = "drive",
    customSynopsis =
        "coffer drive (list | add DIR | drain DRIVE | replace DRIVE [DIR] | remove DRIVE)"
            + " [OPTIONS]",
    description = {
      "Lists and changes the drives of a running node.",
      "  list      shows the state and space of each drive",
      "  add       starts to use an empty folder, or cancels a drain",
      "  drain     moves the data of a drive to the others, and waits until that is done",
      "  replace   gives up a drive that is out of service for an empty one in its folder, or in"
          + " DIR",
      "  remove    forgets a drive that is drained or out of service",
      "DRIVE is the id or the folder of a drive."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class DriveCommand implements Runnable {
  private static final Duration LOOK_PAUSE = Duration.ofMillis(500);
  private static final Question.Drive LIST = new Question.Drive(Action.LIST, null, null, false);

  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(names = "--json", description = "list: prints JSON")
  private boolean json;

  @Option(
      names = "--force",
      description =
          "replace, remove: gives the drive up even if objects may be lost with it; drain: starts"
              + " even if not all data will fit")
  private boolean force;

  @Override
  public void run() {
    var action = action();
    var configured = folder.configured();
    var data = Home.find(configured).data();
    var options =
        "--data "
            + configured.data()
            + (data.equals(configured.data()) ? "" : " --drive " + data.getParent());
    var question = question(action, configured.data());
    var created =
        Optional.ofNullable(question.folder()).filter(path -> Files.notExists(Path.of(path)));
    var answer = ask(data, question);
    switch (action) {
      case LIST ->
          System.out.print(
              json
                  ? StatusPage.json(Map.of("drives", answer.drives())) + "\n"
                  : DriveTable.of(answer.drives(), options));
      case ADD -> inService(subject(answer), "");
      case REPLACE ->
          inService(subject(answer), "; coffer status shows how far its data has been rebuilt");
      case DRAIN -> drain(data, subject(answer), options);
      case REMOVE -> removed(subject(answer));
    }
    if (action == Action.REPLACE
        || action == Action.REMOVE
        || (action == Action.DRAIN && !subject(answer).dataFolder())) {
      System.out.println(
          "coffer: erase the old disk before it leaves your control: its blocks may still hold keys"
              + " and data");
    }
    created.ifPresent(path -> warnOfNewFolder(path, options));
  }

  private Action action() {
    var action =
        Stream.of(Action.values())
            .filter(one -> words.indexOf(one.name().toLowerCase(Locale.ROOT)) == 0)
            .findFirst()
            .orElseThrow(
                () -> new StartException("coffer drive needs list, add, drain, replace or remove"));
    int given = words.size() - 1;
    switch (action) {
      case LIST -> require(given == 0, "takes no drive or folder");
      case ADD -> require(given == 1, "needs one folder");
      case DRAIN, REMOVE -> require(given == 1, "needs the id or the folder of one drive");
      case REPLACE ->
          require(
              given == 1 || given == 2,
              "needs the id or the folder of one drive, and the new folder if it is another");
    }
    require(words.stream().noneMatch(String::isBlank), "got an empty name");
    require(!json || action == Action.LIST, "does not take --json");
    require(!force || (action != Action.LIST && action != Action.ADD), "does not take --force");
    return action;
  }

  private void require(boolean met, String otherwise) {
    if (!met) {
      throw new StartException("coffer drive " + words.getFirst() + " " + otherwise);
    }
  }

  private Question.Drive question(Action action, Path data) {
    return switch (action) {
      case LIST -> LIST;
      case ADD -> new Question.Drive(action, null, absolute(words.get(1)), false);
      case DRAIN, REPLACE, REMOVE ->
          new Question.Drive(
              action,
              drive(words.get(1), data),
              words.size() > 2 ? absolute(words.get(2)) : null,
              force);
    };
  }

  static String drive(String word, Path data) {
    return word.matches("[0-9a-f]{8}")
        ? word
        : absolute(word.equals(DriveReport.DATA_FOLDER) ? data.toString() : word);
  }

  /** The node has another working directory. */
  private static String absolute(String written) {
    return UserPath.of(written).toAbsolutePath().normalize().toString();
  }

  private static DriveAnswer ask(Path data, Question.Drive question) {
    try (var node = ServingNode.of(data).orElseThrow(() -> stopped(data, question.action()))) {
      var answer = node.drive(question);
      if (answer.refusal() != null) {
        throw new StartException(answer.refusal());
      }
      return answer;
    } catch (IOException failed) {
      throw new StartException(
          "no answer from the node in " + data + ": it is stopping, or runs an earlier release");
    }
  }

  private static StartException stopped(Path data, Action action) {
    return new StartException(
        "no node is running in %s, or this user may not access that folder: start it%s"
            .formatted(data, action == Action.ADD ? " with --drive for the new folder" : " first"));
  }

  private static Drive subject(DriveAnswer answer) {
    return Objects.requireNonNull(answer.subject());
  }

  private static void inService(Drive drive, String more) {
    System.out.println(
        "coffer: drive %s in %s is %s%s"
            .formatted(drive.id(), drive.folder(), drive.state(), more));
    if (drive.sharesFileSystem()) {
      System.out.println(
          "coffer: warning: it is on the same file system as another drive. Is its disk not"
              + " mounted?");
    }
    if (!drive.configured()) {
      System.out.println(
          "coffer: the node remembers it; name it in --drive or the setting drives too, so that"
              + " it is found if the data folder is lost");
    }
  }

  private static void warnOfNewFolder(String path, String options) {
    System.out.println(
        "coffer: warning: the folder did not exist, and was created. If its path is mistyped or its"
            + " disk is not mounted, run: coffer drive drain %s %s".formatted(path, options));
  }

  private static void drain(Path data, Drive drive, String options) {
    System.out.println(
        "coffer: draining "
            + drive.folder()
            + "; this goes on if the command or the node is stopped");
    var watch = new DrainWatch(System.out::println);
    long start = System.nanoTime();
    for (var now = drive; !watch.look(now, Duration.ofNanos(System.nanoTime() - start)); ) {
      LockSupport.parkNanos(LOOK_PAUSE.toNanos());
      now =
          ask(data, LIST)
              .find(drive.id())
              .orElseThrow(() -> new StartException(drive.folder() + " has been removed"));
    }
    if (!drive.dataFolder()) {
      OkToStopCommand.require(
          "drive " + drive.folder(),
          () -> new StopCheck(LayoutCommand.status(data), true).drive(drive.id(), Optional.empty()),
          Duration.ZERO);
    }
    System.out.println(
        drive.dataFolder()
            ? "coffer: drained; the data folder is still needed for the index and the keys"
            : "coffer: drained; now run: coffer drive remove " + drive.folder() + " " + options);
  }

  private static void removed(Drive drive) {
    System.out.println("coffer: drive " + drive.id() + " in " + drive.folder() + " is removed");
    if (drive.configured()) {
      System.out.println(
          "coffer: also take it out of --drive, COFFER_DRIVES or the setting drives");
    }
  }
}
