package coffer.node.start.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.wire.OtherApi;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class RequestTracesTest {
  private static String spanName(String operation) {
    try (var traces =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(SpanExporter.composite()))
            .build()) {
      var span = traces.get("test").spanBuilder("POST").startSpan();
      RequestTraces.name(span, operation);
      return ((ReadableSpan) span).getName();
    }
  }

  @ParameterizedTest
  @EnumSource
  void requestToAnotherApiIsNotNamedAsS3(OtherApi api) {
    assertEquals(api.label(), spanName(api.label()));
  }

  @Test
  void requestToS3IsNamedByItsOperation() {
    assertEquals("S3.GetObject", spanName("GetObject"));
  }
}
