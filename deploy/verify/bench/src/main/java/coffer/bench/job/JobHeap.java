package coffer.bench.job;

import coffer.bench.event.Servers;
import coffer.bench.store.LiveHeap;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** The live heap of a node from the manifest of a job to its report, for two lengths of job. */
public record JobHeap(int objects, int objectBytes, int tasks, PrintStream out) {

  /** Prints the peaks for a tenth of the tasks and for all, each on a new node. */
  public void run(Servers servers) throws IOException, InterruptedException {
    for (int length : List.of(tasks / 10, tasks)) {
      var heap = new LiveHeap(servers.folder().resolve(length + ".gc.log"));
      var server = servers.coffer("tasks" + length, "-Xmx256m " + heap.jvmOption());
      var bucket = new JobBucket(server, objects);
      bucket.fill(objectBytes);
      bucket.run(
          JobBucket.TAGGING, bucket.manifest(length), length, () -> heap.collect(server.process()));
      out.printf("%,10d tasks: live heap at most %d MiB%n", length, heap.peakSoFar());
      server.process().destroyForcibly().waitFor();
    }
  }
}
