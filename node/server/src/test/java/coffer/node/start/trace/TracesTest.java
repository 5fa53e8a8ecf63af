package coffer.node.start.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.server.CompletedExchange;
import coffer.http.wire.Connection;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.RequestFacts;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.envelope.DataKey;
import coffer.kms.envelope.DataKeys;
import coffer.kms.envelope.KeyBinding;
import coffer.kms.envelope.SealedKey;
import coffer.leniency.Strictness;
import coffer.node.config.StartException;
import coffer.policy.Principal;
import coffer.stage.RequestScope;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TracesTest {
  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String PARENT = "00-" + TRACE + "-b7ad6b7169203331-01";

  /** A key service that refuses. */
  private static final class NoKeys implements DataKeys {
    @Override
    public CompletionStage<SealedKey> seal(
        SealedKey.Purpose purpose, String keyArn, Map<String, String> context, Principal caller) {
      return CompletableFuture.failedFuture(new IllegalStateException("secret detail"));
    }

    @Override
    public CompletionStage<IssuedDataKey> issue(
        SealedKey under, KeyBinding binding, Principal caller) {
      throw new IllegalStateException("secret detail");
    }

    @Override
    public CompletionStage<byte[]> wrap(
        SealedKey under, DataKey key, KeyBinding binding, Principal caller) {
      throw new IllegalStateException("secret detail");
    }

    @Override
    public CompletionStage<DataKey> open(
        SealedKey under, byte[] wrapped, KeyBinding binding, Principal caller) {
      throw new IllegalStateException("secret detail");
    }
  }

  private static Traces traces(String endpoint) {
    return Traces.start(
        "n1",
        "zone1-az1",
        Map.of(
            "otel.exporter.otlp.endpoint",
            endpoint,
            "otel.java.exporter.otlp.retry.disabled",
            "true"));
  }

  private static S3Request request(String traceparent) {
    return new S3Request(
        "PUT",
        "/photos/private-name",
        "X-Amz-Signature=private-value",
        new Query(List.of()),
        Headers.of(Map.of("traceparent", traceparent, "user-agent", "test")),
        Optional.of("photos"),
        Optional.of("private-name"),
        OptionalLong.of(3),
        Entity.Whole.EMPTY,
        "127.0.0.1",
        false,
        "0123456789ABCDEF",
        Connection.UNCOUNTED,
        Optional.empty(),
        new RequestFacts(),
        Optional.empty(),
        Strictness.LENIENT);
  }

  private static void serve(Traces traces, String traceparent) {
    var listener = traces.listener(Optional.empty());
    var request = request(traceparent);
    var scope = listener.begin(request);
    assertEquals("0123456789ABCDEF", scope.requestId());
    var keys = traces.traced(new NoKeys());
    RequestScope.call(
        scope,
        () -> keys.seal(SealedKey.Purpose.STORE, "private-arn", Map.of(), Principal.ANONYMOUS));
    request.facts().operation("PutObject");
    listener.end(
        new CompletedExchange(
            scope,
            request,
            "HTTP/1.1",
            Optional.empty(),
            S3Response.empty(200),
            0,
            Instant.now(),
            Duration.ZERO,
            Optional.empty()));
  }

  @Test
  void spanContinuesTheTraceOfTheClientWithoutItsSecrets() throws Exception {
    try (var collector = new OtlpReceiver()) {
      var traces = traces(collector.endpoint());
      serve(traces, PARENT);
      traces.close();
      collector.await("S3.PutObject");
      assertEquals(0, traces.lost());
      assertTrue(collector.hasId(TRACE));
      for (var shown :
          List.of(
              "S3.PutObject",
              "kms.seal",
              "IllegalStateException",
              "http.response.status_code",
              "aws.s3.bucket",
              "photos",
              "0123456789ABCDEF",
              "service.instance.id")) {
        assertTrue(collector.text().contains(shown), shown);
      }
      assertFalse(collector.text().contains("private-"));
      assertFalse(collector.text().contains("secret detail"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ff-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-0000000000000000-01",
        "00-0AF7651916CD43DD8448EB211C80319C-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331",
        ""
      })
  void invalidParentIsIgnored(String traceparent) throws Exception {
    try (var collector = new OtlpReceiver()) {
      try (var traces = traces(collector.endpoint())) {
        serve(traces, traceparent);
      }
      collector.await("S3.PutObject");
      assertFalse(collector.hasId(TRACE));
    }
  }

  @Test
  void deadCollectorCostsACount() throws Exception {
    String endpoint;
    try (var collector = new OtlpReceiver()) {
      endpoint = collector.endpoint();
    }
    var traces = traces(endpoint);
    serve(traces, PARENT);
    traces.close();
    assertEquals(2, traces.lost());
  }

  @ParameterizedTest
  @CsvSource({
    "OTEL_SERVICE_NAME=x, false",
    "OTEL_EXPORTER_OTLP_ENDPOINT=http://h:4318, true",
    "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=http://h:4318/v1/traces, true",
    "OTEL_TRACES_EXPORTER=otlp, true",
    "OTEL_TRACES_EXPORTER=none OTEL_EXPORTER_OTLP_ENDPOINT=http://h:4318, false",
    "OTEL_SDK_DISABLED=true OTEL_EXPORTER_OTLP_ENDPOINT=http://h:4318, false"
  })
  void switchIsAStandardVariable(String variables, boolean on) {
    assertEquals(on, TraceSwitch.isOn(environment(variables)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OTEL_TRACES_EXPORTER=zipkin",
        "OTEL_TRACES_EXPORTER=otlp OTEL_EXPORTER_OTLP_PROTOCOL=grpc"
      })
  void unknownExportersAreRefused(String variables) {
    var refused =
        assertThrows(StartException.class, () -> TraceSwitch.isOn(environment(variables)));
    assertTrue(String.valueOf(refused.getMessage()).contains(": expected "));
  }

  private static Map<String, String> environment(String variables) {
    var found = new HashMap<String, String>();
    for (var one : variables.split(" ")) {
      found.put(one.substring(0, one.indexOf('=')), one.substring(one.indexOf('=') + 1));
    }
    return found;
  }
}
