package coffer.node.cli;

import coffer.admin.AdminRoute;
import coffer.node.admin.AdminClient;
import coffer.node.admin.storage.DriveAnswer;
import coffer.node.admin.storage.DriveAnswer.Drive;
import coffer.node.admin.storage.DriveRoutes;
import coffer.node.cli.drive.DrainWatch;
import coffer.node.cli.drive.DriveTable;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.peer.FolderSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code coffer drive}. */
@Command(
    name = "drive",
    description = "Lists and changes the drives of a running node.",
    subcommands = {
      DriveCommand.ListDrives.class,
      DriveCommand.Add.class,
      DriveCommand.Drain.class,
      DriveCommand.Replace.class,
      DriveCommand.Remove.class
    })
final class DriveCommand {
  static final String DRIVE = "the id or the folder of a drive, or data for the data folder";
  static final String ID = "[0-9a-f]{8}";

  private static final String FORCE = "gives the drive up even if objects may be lost with it";
  private static final String ERASE =
      "erase the old disk before it leaves your control: its blocks may still hold keys and data";

  /** What the verbs share. */
  abstract static class Verb implements Runnable {
    @Mixin StoreOptions store = new StoreOptions();

    /** Whether the drive's id has led to another node than the one that was reached. */
    private boolean elsewhere;

    abstract void run(AdminClient admin);

    @Override
    public void run() {
      try (var admin = store.admin()) {
        run(admin);
      }
    }

    /**
     * Returns the client for the node of a drive. An id is unique in the store, a folder is not.
     */
    AdminClient owner(AdminClient admin, String drive) {
      if (store.node().isPresent() || !drive.matches(ID)) {
        OneNode.require(store, admin);
        return admin;
      }
      var reached = admin.call(DriveRoutes.LIST);
      if (reached.find(drive).isPresent()) {
        return admin.on(reached.node());
      }
      var owners =
          store.statusOfAnyNode().nodes().stream()
              .filter(node -> node.drives().stream().anyMatch(one -> one.id().equals(drive)))
              .map(ClusterStatus.Node::id)
              .toList();
      if (owners.size() != 1) {
        throw new StartException(
            "no running node has the drive %s, or several have: name its node with --node"
                .formatted(drive));
      }
      elsewhere = true;
      return admin.on(owners.getFirst());
    }

    String drive(String word) {
      return word.matches(ID) || word.equals(DriveReport.DATA_FOLDER) ? word : folder(word);
    }

    /** The node has another working directory. On another machine, ours means nothing. */
    String folder(String word) {
      if (word.isBlank()) {
        throw new StartException("coffer drive got an empty name");
      }
      return store.isLocal() && store.node().isEmpty() ? absolute(word) : word;
    }

    /** Returns the options that lead a further command to the node that has answered. */
    String options(DriveAnswer answer) {
      if (store.node().isPresent()) {
        return store.asText();
      }
      var home = store.folder();
      if (home.isEmpty()) {
        return (store.asText() + " --node " + answer.node()).strip();
      }
      var data = store.folderOptions().configured().data();
      return "--data "
          + data
          + (home.get().equals(data) ? "" : " --drive " + home.get().getParent())
          + (elsewhere ? " --node " + answer.node() : "");
    }

    /** With {@code --json}, standard output has only the answer. */
    void say(String sentence) {
      (store.json() ? System.err : System.out).println("coffer: " + sentence);
    }

    /** Puts a folder into service, and warns of what suggests that its disk is not mounted. */
    <I> void serve(
        AdminClient node,
        AdminRoute<I, DriveAnswer> route,
        I input,
        @Nullable String folder,
        String more) {
      var absent =
          Optional.ofNullable(folder)
              .filter(_ -> store.isLocal())
              .map(Path::of)
              .filter(Files::notExists);
      var answer = node.call(route, input);
      var drive = subject(answer);
      store.confirm(
          answer,
          "drive %s in %s is %s%s".formatted(drive.id(), drive.folder(), drive.state(), more));
      if (drive.sharesFileSystem()) {
        say("warning: it is on the same file system as another drive. Is its disk not mounted?");
      }
      if (!drive.configured()) {
        say(
            "the node remembers it; name it in --drive or the setting drives too, so that it is"
                + " found if the data folder is lost");
      }
      if (absent.filter(Files::exists).isPresent()) {
        say(
            ("warning: the folder did not exist, and was created. If its path is mistyped or its"
                    + " disk is not mounted, run: coffer drive drain %s %s")
                .formatted(folder, options(answer)));
      }
    }
  }

  @Command(name = "list", description = "Shows the state and space of each drive of a node.")
  static final class ListDrives extends Verb {
    @Override
    void run(AdminClient admin) {
      var answer = admin.call(DriveRoutes.LIST);
      if (!store.isLocal() && store.node().isEmpty()) {
        System.err.println("coffer: node " + answer.node() + " answers; --node names another");
      }
      store.print(
          Map.of("drives", answer.drives()), () -> DriveTable.of(answer.drives(), options(answer)));
    }
  }

  @Command(
      name = "add",
      description = {
        "Starts to use an empty folder as a drive, or cancels the drain of a drive.",
        "Unless the command runs on that node, the folder must exist."
      })
  static final class Add extends Verb {
    @Parameters(paramLabel = "DIR", description = "the folder on the node")
    private String folder = "";

    @Override
    void run(AdminClient admin) {
      var path = folder(folder);
      var stopped =
          store
              .folder()
              .filter(
                  data ->
                      !FolderSocket.ADMIN.isServed(data) && !FolderSocket.BACKUP.isServed(data));
      if (stopped.isPresent()) {
        throw new StartException(
            ("no node is running in %s, or this user may not access that folder: start it with"
                    + " --drive for the new folder")
                .formatted(stopped.get()));
      }
      OneNode.require(store, admin);
      serve(admin, DriveRoutes.ADD, new DriveRoutes.Add(path), path, "");
    }
  }

  @Command(
      name = "drain",
      description = {
        "Moves the data of a drive to the others, and waits until that is done.",
        "The drain goes on if this is interrupted; coffer drive add cancels it."
      })
  static final class Drain extends Verb {
    @Parameters(paramLabel = "DRIVE", description = DRIVE)
    private String word = "";

    @Option(names = "--force", description = "starts even if not all data will fit")
    private boolean force;

    @Override
    void run(AdminClient admin) {
      var asked = new DriveRoutes.Change(drive(word), force);
      var started = owner(admin, word).call(DriveRoutes.DRAIN, asked);
      var drive = subject(started);
      say("draining " + drive.folder() + "; this goes on if the command or the node is stopped");
      var drained = await(admin.on(started.node()), started);
      if (drive.dataFolder()) {
        store.confirm(
            drained, "drained; the data folder is still needed for the index and the keys");
        return;
      }
      var objections =
          new StopCheck(store.statusOfAnyNode(), true).drive(drive.id(), Optional.empty());
      if (!objections.isEmpty()) {
        throw new StartException(OkToStopCommand.refusal("drive " + drive.folder(), objections));
      }
      store.confirm(
          drained,
          "drained; now run: coffer drive remove " + drive.folder() + " " + options(started));
      say(ERASE);
    }

    private DriveAnswer await(AdminClient node, DriveAnswer started) {
      var drive = subject(started);
      var watch = new DrainWatch((store.json() ? System.err : System.out)::println);
      var polls = new Polls();
      var now = started;
      while (!watch.look(subject(now), polls.elapsed())) {
        polls.pause();
        var listed = node.call(DriveRoutes.LIST);
        var found =
            listed
                .find(drive.id())
                .orElseThrow(() -> new StartException(drive.folder() + " has been removed"));
        now = new DriveAnswer(listed.node(), listed.drives(), found);
      }
      return now;
    }
  }

  @Command(
      name = "replace",
      description = {
        "Gives up a drive that is out of service for an empty one.",
        "It returns at once; the data is rebuilt in the background."
      })
  static final class Replace extends Verb {
    @Parameters(index = "0", paramLabel = "DRIVE", description = DRIVE)
    private String word = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "DIR",
        description = "the folder of the new disk (default: that of the old one)")
    private @Nullable String folder;

    @Option(names = "--force", description = FORCE)
    private boolean force;

    @Override
    void run(AdminClient admin) {
      var path = folder == null ? null : folder(folder);
      var asked = new DriveRoutes.Replace(drive(word), path, force);
      var more = "; coffer status shows how far its data has been rebuilt";
      serve(owner(admin, word), DriveRoutes.REPLACE, asked, path, more);
      say(ERASE);
    }
  }

  @Command(name = "remove", description = "Forgets a drive that is drained or out of service.")
  static final class Remove extends Verb {
    @Parameters(paramLabel = "DRIVE", description = DRIVE)
    private String word = "";

    @Option(names = "--force", description = FORCE)
    private boolean force;

    @Override
    void run(AdminClient admin) {
      var asked = new DriveRoutes.Change(drive(word), force);
      var answer = owner(admin, word).call(DriveRoutes.REMOVE, asked);
      var drive = subject(answer);
      store.confirm(answer, "drive " + drive.id() + " in " + drive.folder() + " is removed");
      if (drive.configured()) {
        say("also take it out of --drive, COFFER_DRIVES or the setting drives");
      }
      say(ERASE);
    }
  }

  static String absolute(String written) {
    return UserPath.of(written).toAbsolutePath().normalize().toString();
  }

  private static Drive subject(DriveAnswer answer) {
    return Objects.requireNonNull(answer.subject());
  }
}
