package coffer.node.storage.disk;

import coffer.metrics.CallTimes;
import coffer.stage.Span;
import coffer.stage.Step;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The latency of a disk's calls, including their wait for its workers: always for the metrics, and
 * for the timeline of a request that is traced.
 */
public final class DiskTimes {
  final Work reads = new Work("read");
  final Work writes = new Work("write");

  /** Only traced, since repair asks for thousands of pieces in one call. */
  final Work lookups = new Work("lookup");

  /** One kind of call. */
  static final class Work {
    private final CallTimes times = new CallTimes(System::nanoTime);
    private volatile Step step;

    private Work(String name) {
      step = Step.ofDrive("", "", name);
    }

    Span begin() {
      return Span.begin(step);
    }

    /**
     * Times a call. A failure tells nothing of the speed, and is only traced.
     *
     * @param begun by {@link System#nanoTime}
     */
    <T extends @Nullable Object> CompletionStage<T> timed(
        Span span, long begun, CompletionStage<T> call) {
      times.began();
      return span.watch(
          call.whenComplete(
              (_, failure) -> {
                if (failure == null) {
                  times.ended(begun);
                } else {
                  times.failed();
                }
              }));
    }
  }

  /** Gives the disk the name that traces show. */
  public void name(String drive) {
    for (var work : new Work[] {reads, writes, lookups}) {
      work.step = Step.ofDrive("", drive, work.step.work());
    }
  }

  /** The times of reads and of writes, by those words. */
  public Map<String, CallTimes> byWork() {
    return Map.of(reads.step.work(), reads.times, writes.step.work(), writes.times);
  }
}
