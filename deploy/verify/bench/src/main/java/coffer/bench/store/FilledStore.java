package coffer.bench.store;

import coffer.bench.turn.Spread;
import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.TrustedCertificates;
import coffer.bench.work.ParallelTask;
import coffer.node.config.DataFolder;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A store of one size, and its measurements in JVMs with a heap of 256 MiB. */
final class FilledStore {
  private static final String HEAP = "-Xmx256m";
  private static final String BUCKET = "growth";
  private static final String PRINTED = "probe.out";
  private static final int WRITERS = 16;

  /** Each kill leaves as many PUTs in the log and the journal, whatever the store's size. */
  private static final int PUTS_OF_WRITER = 100;

  private static final Body OBJECT = Body.ofLength(16 << 10);

  private final Path folder;
  private final ServedStore.Commands commands;
  private final long blobs;
  private final Map<Figure, List<Double>> samples = new EnumMap<>(Figure.class);

  /** Creates the store in a new folder. */
  FilledStore(Path coffer, Path folder, long blobs) throws IOException, InterruptedException {
    this.folder = Files.createDirectory(folder);
    this.blobs = blobs;
    commands = ServedStore.Commands.in(folder, coffer);
    try (var node = new ServedStore(commands, HEAP);
        var client = new Client(node.target(BUCKET), 0, TrustedCertificates.ofJvm())) {
      client.createBucket();
    }
    try (var store = new OpenStore(commands.data())) {
      var bucket = store.index().index().findBucket(BUCKET).toCompletableFuture().join();
      long start = System.nanoTime();
      TinyObjects.write(store, bucket.orElseThrow(), 0, blobs);
      note(Figure.FILL_TIME, (System.nanoTime() - start) / 1e3 / blobs);
    }
  }

  long blobs() {
    return blobs;
  }

  /** The median of each figure's samples. */
  Map<Figure, Double> figures() {
    var medians = new EnumMap<Figure, Double>(Figure.class);
    samples.forEach((figure, values) -> medians.put(figure, Spread.of(values).median()));
    return medians;
  }

  private void note(Figure figure, double sample) {
    samples.computeIfAbsent(figure, first -> new ArrayList<>()).add(sample);
  }

  /** Measures the heap of a comparison, a repair and a scrub. */
  void scrub() throws IOException, InterruptedException {
    var heap = new LiveHeap(folder.resolve("probe.gc"));
    var probe = probe(RepairProbe.Task.SCRUB, heap.jvmOption());
    heap.watch(probe, () -> {});
    noteFigures(probe);
    note(Figure.REPAIR_HEAP, (double) heap.take());
  }

  /** Times repairs, which no forced collection disturbs. */
  void repair() throws IOException, InterruptedException {
    noteFigures(probe(RepairProbe.Task.REPAIR));
  }

  private Process probe(RepairProbe.Task task, String... jvmOptions) throws IOException {
    var line = new ArrayList<String>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    line.addAll(List.of(jvmOptions));
    line.addAll(List.of(HEAP, "-cp", System.getProperty("java.class.path")));
    line.addAll(List.of(RepairProbe.class.getName(), task.name(), commands.data().toString()));
    return new ProcessBuilder(line)
        .redirectOutput(folder.resolve(PRINTED).toFile())
        .redirectError(Redirect.appendTo(commands.log().toFile()))
        .start();
  }

  private void noteFigures(Process probe) throws IOException, InterruptedException {
    requireSuccess(probe, "the repair or scrub");
    var lines = Files.readAllLines(folder.resolve(PRINTED));
    for (var figure : Figure.values()) {
      lines.stream()
          .filter(line -> line.startsWith(figure + " "))
          .forEach(line -> note(figure, Double.parseDouble(line.substring(line.indexOf(' ')))));
    }
  }

  /** Times a start after a clean stop, and one after a kill. */
  void restart() throws IOException, InterruptedException {
    try (var node = new ServedStore(commands, HEAP)) {
      note(Figure.READY_AFTER_STOP, node.millisToReady());
      put(node);
      node.kill();
    }
    try (var node = new ServedStore(commands, HEAP)) {
      note(Figure.READY_AFTER_KILL, node.millisToReady());
    }
  }

  private static void put(ServedStore node) throws IOException, InterruptedException {
    var tls = TrustedCertificates.ofJvm();
    ParallelTask.each(
        WRITERS,
        writer -> {
          try (var client = new Client(node.target(BUCKET), writer, tls)) {
            for (int number = 0; number < PUTS_OF_WRITER; number++) {
              client.put("real/" + writer + "/" + number, OBJECT);
            }
          }
        });
  }

  /** Measures the heaps of a node from its start on, and of the command that backs it up. */
  void backUp() throws IOException, InterruptedException {
    var ofNode = new LiveHeap(folder.resolve("node.gc"));
    var ofCommand = new LiveHeap(folder.resolve("backup.gc"));
    var place = folder.resolve("backup");
    try (var node = new ServedStore(commands, HEAP + " " + ofNode.jvmOption())) {
      ofNode.collect(node.process());
      long start = System.nanoTime();
      var backup =
          commands
              .of(
                  HEAP + " " + ofCommand.jvmOption(),
                  "backup",
                  "--to",
                  place.toString(),
                  "--limit",
                  "8GiB")
              .redirectOutput(Redirect.appendTo(commands.log().toFile()))
              .start();
      ofCommand.watch(backup, () -> ofNode.collect(node.process()));
      requireSuccess(backup, "the backup");
      note(Figure.BACKUP_TIME, (System.nanoTime() - start) / 1e3 / blobs);
    }
    note(Figure.NODE_HEAP, (double) ofNode.take());
    note(Figure.BACKUP_HEAP, (double) ofCommand.take());
    DataFolder.delete(place);
  }

  private void requireSuccess(Process process, String name)
      throws IOException, InterruptedException {
    if (process.waitFor() != 0) {
      throw new IOException(name + " failed; see " + commands.log());
    }
  }
}
