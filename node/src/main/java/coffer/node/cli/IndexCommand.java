package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.admin.storage.IndexRoutes;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.status.IndexNodes;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code coffer index}. */
@Command(
    name = "index",
    description = "Keeps the index of new buckets on three or five nodes, instead of on all.",
    subcommands = {IndexCommand.Choose.class, IndexCommand.Show.class, IndexCommand.Cancel.class})
final class IndexCommand {
  private static final String WAIT = "returns only when all nodes have their roles";

  /** The node that is asked may be one of those that drain and restart. */
  private static final Duration SILENCE_MAX = Duration.ofMinutes(10);

  @Command(
      name = "set",
      description = {
        "Chooses the index nodes, or moves that role to other nodes.",
        "Each node that gains or loses it restarts once, when it is ok to stop it. A cluster",
        "cannot go back to having no index nodes."
      })
  static final class Choose implements Runnable {
    @Parameters(paramLabel = "NODE", arity = "0..*", description = "the ids of three or five nodes")
    private List<String> nodes = List.of();

    @Option(
        names = "--nodes",
        paramLabel = "3|5",
        description = "lets Coffer choose so many across the zones, keeping those that answer")
    private @Nullable Integer count;

    @Option(names = "--wait", description = WAIT)
    private boolean waits;

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      var choice = choice();
      report(store, waits, admin -> admin.call(IndexRoutes.SET, choice));
    }

    private IndexRoutes.Choice choice() {
      try {
        return new IndexRoutes.Choice(nodes, count);
      } catch (IllegalArgumentException invalid) {
        throw new StartException(Reason.of(invalid));
      }
    }
  }

  @Command(name = "status", description = "Shows the index nodes, and what they are waiting for.")
  static final class Show implements Runnable {
    @Option(names = "--wait", description = WAIT)
    private boolean waits;

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      report(store, waits, admin -> admin.call(IndexRoutes.SHOW));
    }
  }

  @Command(
      name = "cancel",
      description = "Takes the first choice back, as long as the index nodes take no buckets yet.")
  static final class Cancel implements Runnable {
    @Option(names = "--wait", description = WAIT)
    private boolean waits;

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      report(store, waits, admin -> admin.call(IndexRoutes.CANCEL));
    }
  }

  private static void report(
      StoreOptions store, boolean waits, Function<AdminClient, IndexNodes> call) {
    try (var admin = store.admin()) {
      var first = call.apply(admin);
      var last = waits ? settled(admin, first) : first;
      store.print(last, last::text);
    }
  }

  private static IndexNodes settled(AdminClient admin, IndexNodes first) {
    var polls = new Polls();
    var answered = Duration.ZERO;
    var shown = List.<String>of();
    var now = first;
    while (!now.settled()) {
      var lines = now.text().lines().toList();
      lines.stream().filter(Predicate.not(shown::contains)).forEach(System.err::println);
      shown = lines;
      polls.pause();
      try {
        now = admin.call(IndexRoutes.SHOW);
        answered = polls.elapsed();
      } catch (AdminException failed) {
        if (failed.status() < 500 || polls.elapsed().minus(answered).compareTo(SILENCE_MAX) > 0) {
          throw failed;
        }
      }
    }
    return now;
  }
}
