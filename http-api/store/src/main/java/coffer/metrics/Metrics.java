package coffer.metrics;

import coffer.kms.key.KmsCallListener;
import coffer.store.bucket.BucketKind;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The metrics of a server in Prometheus' text format: requests, KMS calls and values registered by
 * other components. Labels have a fixed set of values (operations, statuses, error codes), so that
 * clients cannot create an unlimited number of series. They contain no names of keys or users, and
 * names of buckets only if the operator wants that. Thread-safe.
 */
public final class Metrics implements KmsCallListener {
  private static final int TIMED_BODY_BYTES = 32 << 10;

  private static final double[] BUCKETS_SECONDS = {
    0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10
  };

  private static final int STATUSES = 600;

  /** Up to here a double holds each whole number. */
  private static final double WHOLE_MAX = 1L << 53;

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final Counter requests =
      Counter.builder()
          .name("coffer_requests_total")
          .help("Completed requests, by operation and status.")
          .labelNames("operation", "status")
          .withoutExemplars()
          .register(registry);
  private final Histogram durations =
      Histogram.builder()
          .name("coffer_request_seconds")
          .help("Request latency, until the response status is known.")
          .labelNames("operation")
          .classicOnly()
          .classicUpperBounds(BUCKETS_SECONDS)
          .withoutExemplars()
          .register(registry);
  private final Counter kmsCalls =
      Counter.builder()
          .name("coffer_kms_calls_total")
          .help("Calls to the key service.")
          .labelNames("operation", "by", "result")
          .withoutExemplars()
          .register(registry);

  private final Counter bucketRequests =
      Counter.builder()
          .name("coffer_bucket_requests_total")
          .help("Requests to buckets, by bucket type and status.")
          .labelNames("kind", "status")
          .withoutExemplars()
          .register(registry);

  private final Map<String, OperationSeries> operations = new ConcurrentHashMap<>();
  private final Map<BucketKind, ByStatus> kinds = new EnumMap<>(BucketKind.class);
  private final RecentSessions sessions = new RecentSessions(System::nanoTime);
  private final LatencyListener latencies;

  public Metrics() {
    this(new LatencyListener() {});
  }

  /**
   * @param latencies is told of each request that {@link #timeRequest} gets
   */
  public Metrics(LatencyListener latencies) {
    this.latencies = latencies;
    for (var kind : BucketKind.values()) {
      kinds.put(kind, new ByStatus(bucketRequests, label(kind)));
    }
    gauge(
        "coffer_sessions",
        "Sessions of directory buckets that this node created and that are still valid.",
        sessions::count);
  }

  /** The series of a label's value, cached because finding them takes longer than counting. */
  private static final class ByStatus {
    private final Counter counter;
    private final String label;
    private final AtomicReferenceArray<CounterDataPoint> series =
        new AtomicReferenceArray<>(STATUSES);

    ByStatus(Counter counter, String label) {
      this.counter = counter;
      this.label = label;
    }

    void add(int status) {
      var one = series.get(status);
      if (one == null) {
        one = counter.labelValues(label, Integer.toString(status));
        series.set(status, one);
      }
      one.inc();
    }
  }

  /** The series of an operation. */
  private final class OperationSeries {
    private final boolean createsSessions;
    private final DistributionDataPoint seconds;
    private final ByStatus byStatus;

    OperationSeries(String operation) {
      this.createsSessions = operation.equals("CreateSession");
      this.seconds = durations.labelValues(operation);
      this.byStatus = new ByStatus(requests, operation);
    }

    void add(int status, Duration duration) {
      byStatus.add(status);
      seconds.observe(duration.toNanos() / 1e9);
      if (createsSessions && status == 200) {
        sessions.add();
      }
    }
  }

  /**
   * Counts a completed request.
   *
   * @param operation the S3 operation, or a fixed word for other requests
   * @param status the HTTP status, below 600
   * @param duration time until the response began, without the transfer of a streamed body
   */
  public void countRequest(String operation, int status, Duration duration) {
    var series = operations.get(operation);
    if (series == null) {
      series = operations.computeIfAbsent(operation, OperationSeries::new);
    }
    series.add(status, duration);
  }

  /** Tells the listener of a completed request, in addition to {@link #countRequest}. */
  public void timeRequest(String operation, long bodyBytes, Duration duration) {
    switch (operation) {
      case "GetObject", "HeadObject" -> latencies.read(duration.toNanos());
      case "PutObject", "UploadPart" -> latencies.upload(bodyBytes, duration.toNanos());
      case "SQS" -> {
        // A long poll is slow by design.
      }
      case "CreateJob", "DescribeJob", "ListJobs", "Admin" -> {
        // Whoever watches a job should not make it yield.
      }
      default -> {
        // A long body takes long by nature, and may have waited for its account's pace.
        if (bodyBytes < TIMED_BODY_BYTES) {
          latencies.other(duration.toNanos());
        }
      }
    }
  }

  /** Counts a completed request that names a bucket, in addition to {@link #countRequest}. */
  public void countBucketRequest(BucketKind kind, int status) {
    Objects.requireNonNull(kinds.get(kind)).add(status);
  }

  @Override
  public void onCall(Call call) {
    kmsCalls
        .labelValues(call.operation(), call.byS3() ? "s3" : "api", call.error().orElse("ok"))
        .inc();
  }

  /**
   * Registers a counter whose value another component maintains.
   *
   * @param value called for each scrape; must not block
   */
  public void counter(String name, String help, LongSupplier value) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .callback(series -> series.call((double) value.getAsLong()))
        .register(registry);
  }

  /**
   * Registers a gauge.
   *
   * @param value called for each scrape; must not block
   */
  public void gauge(String name, String help, LongSupplier value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(series -> series.call((double) value.getAsLong()))
        .register(registry);
  }

  /**
   * Registers a gauge with one label.
   *
   * @param values the values by label value, of which there must be few; called for each scrape,
   *     must not block
   */
  public void gauge(String name, String help, String label, Supplier<Map<String, Long>> values) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames(label)
        .callback(series -> values.get().forEach((of, value) -> series.call(value, of)))
        .register(registry);
  }

  /**
   * Registers a gauge with two labels.
   *
   * @param values by the values of both labels; see {@link #gauge(String, String, String,
   *     Supplier)}
   */
  public void gauge(
      String name,
      String help,
      String label,
      String secondLabel,
      Supplier<Map<List<String>, Long>> values) {
    gauge(name, help, List.of(label, secondLabel), values);
  }

  /** Registers a gauge with any number of labels. */
  public void gauge(
      String name, String help, List<String> labels, Supplier<Map<List<String>, Long>> values) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames(labels.toArray(String[]::new))
        .callback(
            series ->
                values.get().forEach((of, value) -> series.call(value, of.toArray(String[]::new))))
        .register(registry);
  }

  /** Registers a counter with one label; see {@link #gauge(String, String, String, Supplier)}. */
  public void counter(String name, String help, String label, Supplier<Map<String, Long>> values) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames(label)
        .callback(series -> values.get().forEach((of, value) -> series.call(value, of)))
        .register(registry);
  }

  /**
   * Registers a histogram of the latency of calls.
   *
   * @param series by the values of the labels; see {@link #gauge(String, String, String, Supplier)}
   */
  public void histogram(
      String name,
      String help,
      List<String> labels,
      Supplier<Map<List<String>, CallTimes>> series) {
    Collector collector =
        () -> {
          var snapshot = HistogramSnapshot.builder().name(name).help(help);
          series
              .get()
              .forEach(
                  (values, times) -> snapshot.dataPoint(point(Labels.of(labels, values), times)));
          return snapshot.build();
        };
    registry.register(collector);
  }

  private static HistogramDataPointSnapshot point(Labels labels, CallTimes times) {
    var totals = times.totals();
    return HistogramDataPointSnapshot.builder()
        .labels(labels)
        .classicHistogramBuckets(ClassicHistogramBuckets.of(CallTimes.BOUNDS, totals.buckets()))
        .sum(totals.seconds())
        .build();
  }

  /** Registers the metrics of the Java process. */
  public void registerProcess() {
    ProcessMetrics.register(registry);
  }

  /** The value of the label {@code kind}. */
  public static String label(BucketKind kind) {
    return switch (kind) {
      case DIRECTORY -> "directory";
      case GENERAL_PURPOSE -> "general-purpose";
    };
  }

  /** Renders the metrics in a stable order. */
  public String render() {
    var page = new ByteArrayOutputStream(8192);
    try {
      PrometheusTextFormatWriter.create().write(page, registry.scrape());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return whole(page.toString(StandardCharsets.UTF_8));
  }

  /**
   * Writes whole numbers as such, where the client library has {@code 7.0} and {@code 1.2E7}:
   * scripts compare them.
   */
  private static String whole(String page) {
    var text = new StringBuilder(page.length());
    page.lines()
        .forEach(
            line -> {
              int value = line.lastIndexOf(' ') + 1;
              boolean decimal = !line.startsWith("#") && line.indexOf('.', value) > 0;
              double number = decimal ? Double.parseDouble(line.substring(value)) : Double.NaN;
              if (number == Math.rint(number) && Math.abs(number) < WHOLE_MAX) {
                text.append(line, 0, value).append((long) number).append('\n');
              } else {
                text.append(line).append('\n');
              }
            });
    return text.toString();
  }
}
