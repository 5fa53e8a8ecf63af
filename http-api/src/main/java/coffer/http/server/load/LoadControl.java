package coffer.http.server.load;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Connection;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.http.wire.Turn;
import coffer.metrics.Metrics;
import coffer.policy.Principal;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The admission control of a node's S3 requests. It lets only as many run as finish quickly and fit
 * into memory. The others wait in fair queues, with their bodies unread, and fail with SlowDown if
 * a queue is full or their turn does not come. It never ends a request that it has admitted.
 */
public final class LoadControl {
  private final LongSupplier nanoTime;
  private final OverloadWatch watch;
  private final Lanes lanes;
  private final HeapPressure heap;

  /**
   * The size of a node.
   *
   * @param connections the most that clients can have open
   */
  public record Resources(int cores, long heapBytes, int connections) {}

  /**
   * @param threads run requests that have waited
   */
  public LoadControl(Resources node, Executor threads) {
    this(
        node,
        new Lane.Scheduler(
            System::nanoTime,
            threads,
            CompletableFuture.delayedExecutor(Period.SHORTEST.toMillis(), TimeUnit.MILLISECONDS)),
        () -> ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getCpuLoad(),
        HeapPressure.OF_PROCESS);
  }

  LoadControl(
      Resources node, Lane.Scheduler scheduler, DoubleSupplier cpuLoad, HeapPressure.Heap heap) {
    nanoTime = scheduler.nanoTime();
    watch = new OverloadWatch(nanoTime, cpuLoad);
    lanes = Lanes.of(node, scheduler, watch);
    this.heap = new HeapPressure(heap, nanoTime);
  }

  /**
   * Runs an operation when it is the request's turn, or fails with SlowDown.
   *
   * @param account of the caller; accounts get equal shares
   */
  public CompletionStage<S3Response> handle(
      S3Request request,
      String account,
      BiFunction<S3Request, Turn, CompletionStage<S3Response>> operation) {
    var ticket = new Ticket(lanes, Applicant.of(request, account, nanoTime.getAsLong()));
    return ticket
        .begin(request)
        .thenCompose(
            admitted ->
                withinHeap(
                    account,
                    () -> operation.apply(ticket.timed(request, nanoTime.getAsLong()), ticket)))
        .thenApply(ticket::ending)
        .whenComplete(
            (response, failure) -> {
              if (failure != null) {
                ticket.leave();
              }
            });
  }

  private CompletionStage<S3Response> withinHeap(
      String account, Supplier<CompletionStage<S3Response>> operation) {
    if (!heap.isFull()) {
      return operation.get();
    }
    if (!heap.begin(account)) {
      watch.report(Overload.Cause.MEMORY, true);
      throw new S3Exception(
          S3Error.SlowDown,
          S3Error.SlowDown.message() + " The memory of this node is nearly full.");
    }
    return CompletableFuture.completedFuture(operation)
        .thenCompose(Supplier::get)
        .whenComplete(
            (_, failure) -> {
              if (failure != null) {
                heap.end(account);
              }
            })
        .thenApply(response -> response.whenSent(() -> heap.end(account)));
  }

  /** As {@link Connection#admit}; a refusal is a sign of overload. */
  public void admit(S3Request request, Principal caller) {
    try {
      request.connection().admit(caller);
    } catch (S3Exception refused) {
      watch.report(Overload.Cause.CONNECTIONS, true);
      // The AWS SDK for Java allows CreateSession 10 s, which a long Retry-After would use up.
      throw request.query().has("session")
          ? new S3Exception(refused.error(), Objects.requireNonNull(refused.getMessage()))
          : refused;
    }
  }

  /** Empty unless a request has waited long or was refused in the last seconds. */
  public Optional<Overload> overload() {
    return watch.overload(lanes.all().stream().mapToInt(lane -> lane.state().waiting()).sum());
  }

  public void register(Metrics metrics) {
    metrics.gauge(
        "coffer_overloaded",
        "1 for what limits this node while requests wait long or are refused.",
        "cause",
        this::causes);
    metrics.gauge(
        "coffer_admission_limit",
        "Requests that the measured latency allows in progress.",
        "lane",
        () -> byLane(Lane.State::limit));
    metrics.gauge(
        "coffer_admission_running",
        "Requests in progress.",
        "lane",
        () -> byLane(Lane.State::running));
    metrics.gauge(
        "coffer_admission_waiting",
        "Requests that wait for admission.",
        "lane",
        () -> byLane(Lane.State::waiting));
    metrics.gauge(
        "coffer_admission_slow",
        "Transfers that go on without a place, because their clients are slow.",
        "lane",
        () -> byLane(Lane.State::slow));
    metrics.counter(
        "coffer_admission_refused_total",
        "Requests refused because the queue was full, or because they waited too long.",
        "lane",
        () -> byLane(Lane.State::refused));
  }

  private Map<String, Long> causes() {
    var now = overload().map(Overload::cause);
    return Arrays.stream(Overload.Cause.values())
        .collect(
            Collectors.toMap(
                cause -> cause.name().toLowerCase(Locale.ROOT),
                cause -> now.equals(Optional.of(cause)) ? 1L : 0L));
  }

  private Map<String, Long> byLane(ToLongFunction<Lane.State> figure) {
    return lanes.all().stream()
        .collect(Collectors.toMap(Lane::name, lane -> figure.applyAsLong(lane.state())));
  }
}
