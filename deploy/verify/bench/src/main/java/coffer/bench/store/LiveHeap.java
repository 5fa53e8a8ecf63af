package coffer.bench.store;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The peak of another JVM's live heap: the most that a full collection has left. Collections are
 * forced from outside, and read from the JVM's log.
 */
public final class LiveHeap {
  private static final Pattern FULL = Pattern.compile("Pause Full.*->(\\d+)M\\(");
  private static final Duration PAUSE_MIN = Duration.ofMillis(500);

  /** A run is sampled about this often each time that its duration doubles. */
  private static final int SAMPLES = 8;

  private final Path log;

  public LiveHeap(Path log) {
    this.log = log;
  }

  /** The option that the JVM needs. */
  public String jvmOption() {
    return "-Xlog:gc:file=" + log + "::filecount=0";
  }

  /** Something more to do with each sample. */
  interface Also {
    void run() throws IOException, InterruptedException;
  }

  /** Forces collections until the process has ended. */
  void watch(Process jvm, Also also) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (!jvm.waitFor(Duration.ofNanos((System.nanoTime() - start) / SAMPLES).plus(PAUSE_MIN))) {
      collect(jvm);
      also.run();
    }
  }

  /** Forces one collection. */
  public void collect(Process jvm) throws IOException, InterruptedException {
    // The signal of jcmd would end a launcher that has not become the JVM yet.
    if (Files.exists(log)) {
      forceCollection(jvm);
    }
  }

  /**
   * As {@link #collect}, for a process that is known to have become a JVM.
   *
   * @return false if the JVM has ended or did not answer
   */
  public static boolean forceCollection(Process jvm) throws IOException, InterruptedException {
    var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    var call =
        new ProcessBuilder(jcmd, "-J-XX:TieredStopAtLevel=1", Long.toString(jvm.pid()), "GC.run")
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start();
    return call.waitFor() == 0;
  }

  /** Forces a collection, and returns the MiB that it has left. */
  public long now(Process jvm) throws IOException, InterruptedException {
    int before = Files.readString(log).length();
    collect(jvm);
    return peak(Files.readString(log).substring(before));
  }

  /** The peak in MiB of a JVM that goes on. */
  public long peakSoFar() throws IOException {
    return peak(Files.readString(log));
  }

  /** The peak in MiB. Deletes the log, so that the next JVM can use it. */
  long take() throws IOException {
    var lines = Files.readString(log);
    Files.delete(log);
    return peak(lines);
  }

  static long peak(String log) throws IOException {
    return FULL.matcher(log)
        .results()
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .max()
        .orElseThrow(() -> new IOException("the process ended before its heap was measured"));
  }
}
