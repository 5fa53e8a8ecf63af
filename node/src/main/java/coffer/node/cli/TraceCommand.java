package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.admin.StatusRoutes;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.trace.TraceEvent;
import coffer.node.cluster.trace.TraceFilter;
import coffer.node.cluster.trace.TraceRoutes;
import coffer.node.cluster.trace.TraceText;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.node.runtime.TerminalText;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer trace}. */
@Command(
    name = "trace",
    description = {
      "Prints requests as they end, with the time of each step.",
      "The steps are the queue, authorization, KMS, the index, and each peer and drive. It follows"
          + " all nodes, or the one of --node. The first lines name drives and peers that were slow"
          + " in the last minute."
    })
final class TraceCommand implements Runnable {
  @Option(names = "--bucket", paramLabel = "NAME", description = "only requests to this bucket")
  private @Nullable String bucket;

  @Option(
      names = "--status",
      paramLabel = "STATUS",
      description = "only answers with this status, such as 404, 5xx or 403,5xx")
  private List<String> statuses = new ArrayList<>();

  @Option(
      names = "--min-duration",
      paramLabel = "TIME",
      description = "only requests that took this long, or had a step that did, such as 100ms")
  private @Nullable String least;

  @Option(names = "--count", paramLabel = "N", description = "ends after so many requests")
  private long count = Long.MAX_VALUE;

  @Mixin private StoreOptions store = new StoreOptions();

  private final Set<String> missed = new TreeSet<>();
  private long shown;

  @Override
  public void run() {
    if (count < 1) {
      throw new StartException("--count needs a number above 0");
    }
    var filter = filter();
    try (var admin = store.admin()) {
      if (!store.json()) {
        printTrouble(admin);
      }
      // The output fails when the reader of a pipe has left.
      admin.follow(
          TraceRoutes.TRACE, filter, () -> shown < count && !System.out.checkError(), this::print);
    }
    if (!missed.isEmpty()) {
      throw new StartException("the trace lacks requests of node " + String.join(", ", missed));
    }
  }

  /** A drive or node that is out of service gets no calls, and so is in no request's steps. */
  private static void printTrouble(AdminClient admin) {
    try {
      admin.call(StatusRoutes.STATUS).conditions().stream()
          .filter(condition -> condition.severity() != HealthCondition.Severity.INFO)
          .map(condition -> TerminalText.escaped(condition.name() + ": " + condition.summary()))
          .forEach(System.out::println);
    } catch (AdminException unknown) {
      if (!unknown.code().equals(AdminException.ACCESS_DENIED)) {
        throw unknown;
      }
    }
  }

  private TraceFilter filter() {
    long minMs = least == null ? 0 : Quantities.latency("--min-duration", least).toMillis();
    var status = statuses.isEmpty() ? null : String.join(",", statuses);
    try {
      return new TraceFilter(bucket, status, minMs, store.node().isPresent());
    } catch (IllegalArgumentException wrong) {
      throw new StartException(String.valueOf(wrong.getMessage()));
    }
  }

  private void print(TraceEvent event) {
    if (!store.json()) {
      TraceText.lines(event, ZoneId.systemDefault()).forEach(System.out::println);
    } else if (!(event instanceof TraceEvent.Unknown)) {
      System.out.println(TraceText.json(event));
    }
    if (event instanceof TraceEvent.Untraced untraced) {
      missed.add(untraced.node());
    } else if (event instanceof TraceEvent.Dropped dropped) {
      missed.add(dropped.node());
    }
    shown += event instanceof TraceEvent.Request ? 1 : 0;
  }
}
