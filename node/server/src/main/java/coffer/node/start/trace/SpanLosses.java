package coffer.node.start.trace;

import coffer.stage.Reason;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The count of spans that did not reach the collector. The first loss of a series is logged. The
 * SDK's own queue drops spans without a word, so that they are counted before it would.
 */
final class SpanLosses {
  private static final Logger LOG = LoggerFactory.getLogger(SpanLosses.class);

  private final AtomicLong lost = new AtomicLong();
  private final AtomicLong queued = new AtomicLong();
  private final AtomicBoolean failing = new AtomicBoolean();

  long count() {
    return lost.get();
  }

  private void lose(int spans, String reason) {
    lost.addAndGet(spans);
    if (failing.compareAndSet(false, true)) {
      LOG.warn("traces are being dropped, because the collector does not accept them: {}", reason);
    }
  }

  /** Returns a processor with a queue of that size that never is full. */
  SpanProcessor counted(SpanProcessor batches, int queueMax) {
    return new SpanProcessor() {
      @Override
      public void onStart(Context parent, ReadWriteSpan span) {
        batches.onStart(parent, span);
      }

      @Override
      public boolean isStartRequired() {
        return batches.isStartRequired();
      }

      @Override
      public void onEnd(ReadableSpan span) {
        if (!span.getSpanContext().isSampled()) {
          return;
        }
        if (queued.incrementAndGet() > queueMax) {
          queued.decrementAndGet();
          lose(1, "the queue is full");
        } else {
          batches.onEnd(span);
        }
      }

      @Override
      public boolean isEndRequired() {
        return true;
      }

      @Override
      public CompletableResultCode shutdown() {
        return batches.shutdown();
      }

      @Override
      public CompletableResultCode forceFlush() {
        return batches.forceFlush();
      }
    };
  }

  SpanExporter counted(SpanExporter exporter) {
    return new SpanExporter() {
      @Override
      public CompletableResultCode export(Collection<SpanData> spans) {
        queued.addAndGet(-spans.size());
        var result = exporter.export(spans);
        result.whenComplete(
            () -> {
              if (result.isSuccess()) {
                if (failing.compareAndSet(true, false)) {
                  LOG.warn(
                      "the collector accepts traces again; {} were lost since the start", lost);
                }
              } else {
                var failure = result.getFailureThrowable();
                lose(spans.size(), failure == null ? "the export failed" : Reason.of(failure));
              }
            });
        return result;
      }

      @Override
      public CompletableResultCode flush() {
        return exporter.flush();
      }

      @Override
      public CompletableResultCode shutdown() {
        return exporter.shutdown();
      }
    };
  }
}
