package coffer.node.start.trace;

import coffer.http.server.ExchangeListener;
import coffer.kms.envelope.DataKeys;
import coffer.node.config.StartException;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.stage.Reason;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.resources.Resource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The tracer of a node, which sends spans by OTLP over HTTP. OpenTelemetry's SDK configures itself
 * by its environment variables; defaults differ where Coffer has nothing else to send.
 */
public final class Traces implements AutoCloseable {
  private static final int QUEUE_SPANS = 2048;
  private static final long FLUSH_SECONDS = 5;
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "otel.service.name", "coffer",
          "otel.traces.exporter", "otlp",
          "otel.metrics.exporter", "none",
          "otel.logs.exporter", "none",
          "otel.exporter.otlp.protocol", "http/protobuf");

  /** Logs each failed export; {@link SpanLosses} reports them once. Loggers are held weakly. */
  private static final Logger EXPORTER_LOG = Logger.getLogger("io.opentelemetry.exporter");

  private final SpanLosses losses = new SpanLosses();
  private final OpenTelemetrySdk sdk;
  private final Tracer tracer;

  private Traces(String nodeId, String zone, Map<String, String> properties) {
    EXPORTER_LOG.setLevel(Level.OFF);
    sdk =
        AutoConfiguredOpenTelemetrySdk.builder()
            .addPropertiesSupplier(() -> DEFAULTS)
            .addPropertiesSupplier(() -> properties)
            .addResourceCustomizer((found, config) -> resource(nodeId, zone).merge(found))
            .addSpanExporterCustomizer((exporter, config) -> losses.counted(exporter))
            .addSpanProcessorCustomizer(
                (processor, config) ->
                    losses.counted(
                        processor, config.getInt("otel.bsp.max.queue.size", QUEUE_SPANS)))
            .disableShutdownHook()
            .build()
            .getOpenTelemetrySdk();
    tracer = sdk.getTracer("coffer");
  }

  private static Resource resource(String nodeId, String zone) {
    return Resource.builder()
        .put(AttributeKey.stringKey("service.instance.id"), nodeId)
        .put(AttributeKey.stringKey("cloud.availability_zone"), zone)
        .build();
  }

  /**
   * Starts the SDK. The collector need not be there.
   *
   * @throws StartException for an invalid variable
   */
  public static Traces start(String nodeId, String zone) {
    return start(nodeId, zone, Map.of());
  }

  /**
   * @param properties defaults by the SDK's names
   */
  static Traces start(String nodeId, String zone, Map<String, String> properties) {
    try {
      return new Traces(nodeId, zone, properties);
    } catch (ConfigurationException | IllegalArgumentException invalid) {
      throw new StartException("cannot send traces: " + Reason.of(invalid));
    }
  }

  /** The listener that makes a span of each request. */
  public ExchangeListener listener(Optional<ExchangeListener> next) {
    return new RequestTraces(tracer, next);
  }

  /** The key service, with a span for each call by a request. */
  public DataKeys traced(DataKeys keys) {
    return TracedCalls.of(DataKeys.class, keys, "kms", tracer, Set.of());
  }

  /** The blob store, with a span for each call by a request. */
  public BlobStore traced(BlobStore blobs) {
    return TracedCalls.of(
        BlobStore.class, blobs, "blob", tracer, Set.of(BlobWriter.class, BlobReader.class));
  }

  /** Number of spans that did not reach the collector. */
  public long lost() {
    return losses.count();
  }

  @Override
  public void close() {
    sdk.getSdkTracerProvider().shutdown().join(FLUSH_SECONDS, TimeUnit.SECONDS);
  }
}
