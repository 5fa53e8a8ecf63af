package coffer.bench.job;

import coffer.bench.event.Servers;
import coffer.bench.store.LiveHeap;
import coffer.bench.turn.Spread;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Re-encryption in place in turns with a Copy job of the same objects, and its live heap. */
public record ReencryptionSpeed(int objects, int objectBytes, int turns, PrintStream out) {
  private static final String REENCRYPT =
      "<LambdaInvoke><FunctionArn>coffer-reencrypt</FunctionArn></LambdaInvoke>";
  private static final Duration SAMPLE_PAUSE = Duration.ofMillis(500);

  /** Prints the rates, and then the heap, whose measurement would slow the jobs down. */
  public void run(Servers servers) throws IOException, InterruptedException {
    var heap = new LiveHeap(servers.folder().resolve("gc.log"));
    var server = servers.coffer("coffer", "-Xmx256m " + heap.jvmOption());
    var bucket = new JobBucket(server, objects);
    bucket.fill(objectBytes);
    compare(bucket);
    for (int tasks : List.of(Math.ceilDiv(objects, 10), objects)) {
      var samples = new LongSummaryStatistics();
      bucket.run(
          REENCRYPT,
          bucket.manifest(tasks),
          tasks,
          () -> {
            Thread.sleep(SAMPLE_PAUSE);
            samples.accept(heap.now(server.process()));
          });
      out.printf(
          "%,10d objects: live heap at most %d MiB in %d samples%n",
          tasks, samples.getMax(), samples.getCount());
    }
  }

  /** A first turn warms up, and the two jobs take turns at going first. */
  private void compare(JobBucket bucket) throws IOException, InterruptedException {
    var manifest = bucket.manifest(objects);
    var ratios = new ArrayList<Double>();
    for (int turn = 0; turn <= turns; turn++) {
      boolean copyFirst = turn % 2 == 0;
      double first = rate(bucket, copyFirst ? JobBucket.COPY : REENCRYPT, manifest);
      double second = rate(bucket, copyFirst ? REENCRYPT : JobBucket.COPY, manifest);
      double copy = copyFirst ? first : second;
      double reencrypt = copyFirst ? second : first;
      if (turn > 0) {
        ratios.add(reencrypt / copy);
        out.printf("turn %d: re-encrypt %,.1f/s, copy %,.1f/s%n", turn, reencrypt, copy);
      }
    }
    var ratio = Spread.of(ratios);
    out.printf("ratio %.2f (%.2f to %.2f)%n", ratio.median(), ratio.low(), ratio.high());
  }

  private double rate(JobBucket bucket, String operation, String manifest)
      throws IOException, InterruptedException {
    return bucket.rate(() -> bucket.run(operation, manifest, objects, () -> {}));
  }
}
