package coffer.node.cluster.trace;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminNode;
import coffer.admin.AdminRoute;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The operations of the admin API that find the slow part (decision 62). The node that is called
 * asks each other node for the same operation, for that node alone.
 */
public final class TraceRoutes {
  /** Its name keeps it out of the policy for monitoring, since it shows the keys of all tenants. */
  public static final AdminRoute<TraceFilter, TraceEvent> TRACE =
      AdminRoute.get("trace", "TraceRequests", TraceFilter.class, TraceEvent.class).stream();

  public static final AdminRoute<Extent, LatencyReport> LATENCY =
      AdminRoute.get("latency", "GetLatency", Extent.class, LatencyReport.class);

  private static final Duration POLL = Duration.ofMillis(50);

  /** A node that takes longer is named, and the rest goes on without it. */
  private static final Duration ANSWER_MAX = Duration.ofSeconds(3);

  private final Tracer tracer;
  private final Supplier<LatencyReport.Node> measured;

  /**
   * The nodes that a report covers.
   *
   * @param alone whether to leave out the other nodes
   */
  public record Extent(boolean alone) {}

  private TraceRoutes(Tracer tracer, Supplier<LatencyReport.Node> measured) {
    this.tracer = tracer;
    this.measured = measured;
  }

  /**
   * Adds the operations.
   *
   * @param measured the latency that this node has measured
   */
  public static void addTo(AdminApi api, Tracer tracer, Supplier<LatencyReport.Node> measured) {
    var routes = new TraceRoutes(tracer, measured);
    api.add(LATENCY, (extent, call) -> routes.latency(others(call, extent.alone()), call));
    api.addStream(TRACE, routes::trace);
  }

  private static List<AdminNode> others(AdminCall call, boolean alone) {
    var self = call.self().id();
    return alone
        ? List.of()
        : call.nodes().stream().filter(node -> !node.id().equals(self)).toList();
  }

  private LatencyReport latency(List<AdminNode> others, AdminCall call) {
    var asked = others.stream().map(node -> latencyOf(node, call)).toList();
    return LatencyReport.of(
        Stream.concat(Stream.of(measured.get()), asked.stream().map(CompletableFuture::join))
            .toList());
  }

  private static CompletableFuture<LatencyReport.Node> latencyOf(AdminNode node, AdminCall call) {
    return CompletableFuture.supplyAsync(
            () -> call.ask(node, LATENCY, new Extent(true)).nodes().getFirst(),
            Thread::startVirtualThread)
        .orTimeout(ANSWER_MAX.toNanos(), TimeUnit.NANOSECONDS)
        .exceptionally(
            failed ->
                new LatencyReport.Node(node.id(), List.of(), List.of(), Feeds.reason(failed)));
  }

  private void trace(TraceFilter filter, AdminCall call, Consumer<TraceEvent> lines) {
    try (var own = tracer.subscribe(filter)) {
      var feeds = new Feeds(call, filter.forOneNode());
      var others = others(call, filter.alone());
      feeds.follow(others);
      long deadline = System.nanoTime() + ANSWER_MAX.toNanos();
      var report = latency(others, call);
      while (!feeds.haveBegun() && System.nanoTime() - deadline < 0) {
        LockSupport.parkNanos(POLL.toNanos());
      }
      feeds.nameSilentNodes();
      var nodes = Stream.concat(Stream.of(call.self()), others.stream()).map(AdminNode::id);
      lines.accept(new TraceEvent.Start(nodes.toList(), report));
      while (call.isOpen()) {
        feeds.take().forEach(lines);
        own.poll().forEach(lines);
        LockSupport.parkNanos(POLL.toNanos());
        feeds.follow(others(call, filter.alone()));
      }
    }
  }
}
