package coffer.bench.store;

import coffer.bench.turn.ServerProcesses;
import coffer.node.config.DataFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The growth run with real objects. One node with default settings is filled through the S3 API. At
 * each size it is restarted, scrubbed, listed, backed up, checked and restored.
 */
public final class ObjectGrowth {
  private static final String BUCKET = "growth";
  private static final List<String> SCRUBS = List.of("scrub-blobs", "scrub-region");
  private static final Duration SCRUB_MAX = Duration.ofHours(12);
  private static final Duration POLL = Duration.ofMillis(100);

  // The fields of a scrub's saved position that describe its last whole pass, or are 0.
  private static final int PASS_END = 3;
  private static final int PASS_MILLIS = 4;

  private final ServedStore.Commands store;
  private final int count;
  private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);

  @FunctionalInterface
  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  private ObjectGrowth(ServedStore.Commands store, int count) {
    this.store = store;
    this.count = count;
  }

  /** As {@link StoreGrowth#run}, for numbers of objects. */
  public static boolean run(Path coffer, Path parent, List<Long> sizes, PrintStream out)
      throws IOException, InterruptedException {
    var folder = StoreGrowth.begin(parent);
    var store = ServedStore.Commands.in(folder, coffer);
    var table = new GrowthTable("objects", Figure.OF_OBJECTS);
    int stored = 0;
    for (long size : sizes) {
      var run = new ObjectGrowth(store, Math.toIntExact(size));
      out.printf("filling to %,d objects%n", size);
      run.fill(stored);
      out.println("restarting, scrubbing, listing and backing up");
      run.serve(folder.resolve("backup"));
      out.println("restoring");
      run.restore(folder.resolve("backup"), folder.resolve("restored"));
      table.add(size, run.figures);
      out.print(table.text());
      stored = run.count;
    }
    DataFolder.delete(folder);
    return table.holds();
  }

  /** Ends with a kill, so that the later listing also proves that the writes outlive one. */
  private void fill(int stored) throws IOException, InterruptedException {
    try (var node = new ServedStore(store, "")) {
      time(Figure.OBJECT_PUT, count - stored, () -> objects(node).write(stored, count));
      noteMemory(node);
      node.kill();
    }
    try (var node = new ServedStore(store, "")) {
      figures.put(Figure.OBJECT_READY_AFTER_KILL, node.millisToReady());
    }
    figures.put(Figure.OBJECT_INDEX_BYTES, (double) bytesIn(store.data().resolve("index")) / count);
  }

  private void serve(Path backup) throws IOException, InterruptedException {
    // Without its position, a scrub begins at the start.
    for (var scrub : SCRUBS) {
      Files.deleteIfExists(store.data().resolve(scrub));
    }
    var heap = new LiveHeap(store.log().resolveSibling("node.gc"));
    try (var node = new ServedStore(store, heap.jvmOption())) {
      figures.put(Figure.OBJECT_READY_AFTER_STOP, node.millisToReady());
      figures.put(Figure.OBJECT_SCRUB, awaitScrubs(node) * 1e3 / count);
      time(Figure.OBJECT_LIST, count, () -> objects(node).list(count));
      time(
          Figure.OBJECT_BACKUP,
          count,
          () -> command(store, "backup", "--to", backup.toString(), "--limit", "8GiB"));
      noteMemory(node);
      heap.collect(node.process());
      time(Figure.OBJECT_CHECK, count, () -> command(store, "check"));
    }
    figures.put(Figure.OBJECT_HEAP, (double) heap.take());
  }

  private void restore(Path backup, Path data) throws IOException, InterruptedException {
    var restored = new ServedStore.Commands(store.launcher(), data, store.log());
    var rootKey = store.data().resolve("root-key").toString();
    time(
        Figure.OBJECT_RESTORE,
        count,
        () -> command(restored, "restore", "--from", backup.toString(), "--root-key", rootKey));
    try (var node = new ServedStore(restored, "")) {
      objects(node).list(count);
      objects(node).readSample(count);
    }
    DataFolder.delete(data);
    DataFolder.delete(backup);
  }

  private static MixedObjects objects(ServedStore node) {
    return new MixedObjects(node.target(BUCKET));
  }

  /** Returns the milliseconds of the longest pass, without the rest that follows a start. */
  private long awaitScrubs(ServedStore node) throws IOException, InterruptedException {
    long longest = 0;
    long deadline = System.nanoTime() + SCRUB_MAX.toNanos();
    for (var scrub : SCRUBS) {
      var position = store.data().resolve(scrub);
      while (field(position, PASS_END) == 0) {
        if (node.process().waitFor(POLL) || System.nanoTime() - deadline > 0) {
          throw new IOException(scrub + " did not end; see " + store.log());
        }
      }
      longest = Math.max(longest, field(position, PASS_MILLIS));
    }
    return longest;
  }

  private static long field(Path position, int at) throws IOException {
    return Files.exists(position)
        ? Long.parseLong(Files.readString(position).split(" ", -1)[at])
        : 0;
  }

  private static void command(ServedStore.Commands on, String... words)
      throws IOException, InterruptedException {
    var command = on.of("", words).redirectOutput(Redirect.appendTo(on.log().toFile()));
    if (command.start().waitFor() != 0) {
      throw new IOException("coffer " + words[0] + " failed; see " + on.log());
    }
  }

  private void time(Figure figure, int objects, Step step)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    step.run();
    figures.put(figure, (System.nanoTime() - start) / 1e3 / objects);
  }

  private void noteMemory(ServedStore node) {
    long bytes = ServerProcesses.of(List.of(node.process().pid())).residentBytes();
    figures.merge(Figure.OBJECT_RESIDENT, (double) (bytes >> 20), Math::max);
  }

  private static long bytesIn(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
