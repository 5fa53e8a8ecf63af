package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.admin.storage.DecommissionRoutes;
import coffer.node.admin.storage.DecommissionRoutes.Outcome;
import coffer.node.admin.storage.DecommissionRoutes.Progress;
import coffer.node.admin.storage.DecommissionRoutes.Subject;
import coffer.node.cli.option.StoreOptions;
import coffer.node.config.StartException;
import coffer.node.peer.FolderSocket;
import coffer.node.runtime.Count;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer decommission}. Its node may be down, so calls do not go there. */
@Command(
    name = "decommission",
    description = {
      "Moves a node's data to the other nodes and removes the node from the cluster.",
      "--node names the node. Returns when all data has been moved. If interrupted, run it again."
    },
    subcommands = DecommissionCommand.Cancel.class)
final class DecommissionCommand implements Runnable {
  private static final int POLLS_FOR_A_LAYOUT = 20;

  @Option(
      names = "--accept-loss",
      description = "removes a node that is down even if objects cannot be read without it")
  private boolean acceptLoss;

  @Mixin private StoreOptions store = new StoreOptions();

  @Command(
      name = "cancel",
      description = {
        "Keeps the node of --node in the cluster, and gives it its share of the data again.",
        "The node must be running. A decommission that has finished cannot be cancelled."
      })
  static final class Cancel implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      var subject = subject(store);
      try (var admin = anyNode(store)) {
        var kept = admin.call(DecommissionRoutes.CANCEL, subject);
        store.confirm(
            kept, kept.id() + " stays in the cluster; coffer status shows what moves back");
      }
    }
  }

  @Override
  public void run() {
    var subject = subject(store);
    try (var admin = anyNode(store)) {
      var id = admin.call(DecommissionRoutes.START, subject).id();
      say(id + " is leaving; other nodes are copying its data");
      store.confirm(await(admin, id), id + " has left the cluster; it can be stopped");
    }
  }

  private static Subject subject(StoreOptions store) {
    return new Subject(
        store
            .node()
            .orElseThrow(
                () ->
                    new StartException("--node needs the id of a node: coffer status shows them")));
  }

  /** The node of a folder need not run: it may be the one that is given up. */
  private static AdminClient anyNode(StoreOptions store) {
    return store.folder().filter(data -> !FolderSocket.ADMIN.isServed(data)).isPresent()
        ? AdminClient.ofPeers(store.folderOptions().settings())
        : store.adminOfAnyNode();
  }

  private Outcome await(AdminClient admin, String id) {
    var reported = new Progress(false, -1, 0, 0, List.of());
    var polls = new Polls();
    for (int number = 1; ; number++) {
      var now = admin.call(DecommissionRoutes.PROGRESS, new Subject(id));
      report(now, reported, number);
      if (now.left() == 0) {
        DecommissionRoutes.requireNoLoss(now, id, acceptLoss);
        var removed = now.objections().isEmpty() ? finish(admin, id) : Optional.<Outcome>empty();
        if (removed.isPresent()) {
          return removed.get();
        }
      }
      reported = now;
      polls.pause();
    }
  }

  /** Empty if the node that answers finds that it is too early after all. */
  private Optional<Outcome> finish(AdminClient admin, String id) {
    try {
      var asked = new DecommissionRoutes.Finish(id, acceptLoss);
      return Optional.of(admin.call(DecommissionRoutes.FINISH, asked));
    } catch (AdminException refused) {
      if (!refused.code().equals(DecommissionRoutes.NOT_READY)) {
        throw refused;
      }
      return Optional.empty();
    }
  }

  private void report(Progress now, Progress before, int polls) {
    if (now.lost() > before.lost()) {
      say(
          "%s lost, with or without this node; \"coffer check\" lists the objects"
              .formatted(Count.of(now.lost(), "blob is", "blobs are")));
    }
    if (now.left() == 0) {
      if (!now.objections().isEmpty() && before.objections().isEmpty()) {
        say("waiting until it is ok to stop the node: " + String.join("; ", now.objections()));
      }
    } else if (now.unplanned() && polls == POLLS_FOR_A_LAYOUT) {
      say(
          "the layout still has slots on this node; \"coffer layout show\" tells whether the other"
              + " nodes can take them");
    } else if (!now.unplanned() && (before.unplanned() || now.left() != before.left())) {
      say(Count.of(now.left(), "blob or role", "blobs or roles") + " left to move");
    }
  }

  /** With {@code --json}, standard output has only the outcome. */
  private void say(String sentence) {
    (store.json() ? System.err : System.out).println("coffer: " + sentence);
  }
}
