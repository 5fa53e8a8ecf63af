package coffer.bench.store;

import coffer.bench.turn.Spread;
import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.TrustedCertificates;
import coffer.bench.work.ParallelTask;
import coffer.node.config.DataFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The growth run. It fills one store step by step, and at each size starts, kills, compares,
 * repairs, scrubs and backs it up, in JVMs with a heap of 256 MiB.
 */
public final class StoreGrowth {
  private static final String HEAP = "-Xmx256m";
  private static final String BUCKET = "growth";
  private static final int STARTS = 5;
  private static final int WRITERS = 16;

  /** Each kill leaves as many PUTs in the log and the journal, whatever the store's size. */
  private static final int PUTS_OF_WRITER = 100;

  private static final Body OBJECT = Body.ofLength(16 << 10);

  private final Path folder;
  private final ServedStore.Launcher launcher;
  private final PrintStream out;

  /**
   * @param coffer the command
   * @param parent in which a new folder holds the store until the end of the run
   */
  public StoreGrowth(Path coffer, Path parent, PrintStream out) throws IOException {
    folder = Files.createTempDirectory(Files.createDirectories(parent), "growth").toAbsolutePath();
    var root = Credentials.of("GROWTHRUNROOTUSER000", UUID.randomUUID().toString(), "");
    launcher =
        new ServedStore.Launcher(coffer, folder.resolve("data"), folder.resolve("log"), root);
    this.out = out;
  }

  /**
   * Measures at these rising numbers of blobs. A run that fails keeps its folder.
   *
   * @return whether no figure grows more than it may
   */
  public boolean run(List<Long> sizes) throws IOException, InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(StoreGrowth::stopChildren));
    try (var node = new ServedStore(launcher, HEAP);
        var client = new Client(node.target(BUCKET), 0, TrustedCertificates.ofJvm())) {
      client.createBucket();
    }
    var table = new GrowthTable();
    long filled = 0;
    for (long size : sizes) {
      var figures = new EnumMap<Figure, Double>(Figure.class);
      fill(filled, size, figures);
      filled = size;
      repair(figures);
      starts(figures);
      backUp(size, figures);
      table.add(size, figures);
      out.println(table.text());
    }
    DataFolder.delete(folder);
    return Arrays.stream(Figure.values()).allMatch(table::holds);
  }

  private static void stopChildren() {
    ProcessHandle.current().children().forEach(ProcessHandle::destroy);
  }

  private void fill(long from, long to, Map<Figure, Double> figures) throws InterruptedException {
    try (var store = new OpenStore(launcher.data())) {
      var bucket = store.index().index().findBucket(BUCKET).toCompletableFuture().join();
      long start = System.nanoTime();
      TinyObjects.write(store, bucket.orElseThrow(), from, to);
      figures.put(Figure.FILL_TIME, (System.nanoTime() - start) / 1e3 / (to - from));
    }
  }

  private void repair(Map<Figure, Double> figures) throws IOException, InterruptedException {
    var heap = new LiveHeap(folder.resolve("probe.gc"));
    var line = new ArrayList<String>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    line.addAll(List.of(HEAP, heap.jvmOption(), "-cp", System.getProperty("java.class.path")));
    line.addAll(List.of(RepairProbe.class.getName(), launcher.data().toString()));
    var printed = folder.resolve("probe.out");
    var probe =
        new ProcessBuilder(line)
            .redirectOutput(printed.toFile())
            .redirectError(Redirect.appendTo(launcher.log().toFile()))
            .start();
    heap.watch(probe, () -> {});
    requireSuccess(probe, "the repair");
    for (var figure : Figure.values()) {
      Files.readAllLines(printed, StandardCharsets.UTF_8).stream()
          .filter(text -> text.startsWith(figure + " "))
          .forEach(text -> figures.put(figure, Double.valueOf(text.substring(text.indexOf(' ')))));
    }
    figures.put(Figure.REPAIR_HEAP, (double) heap.take());
  }

  private void starts(Map<Figure, Double> figures) throws IOException, InterruptedException {
    var afterStop = new ArrayList<Double>();
    var afterKill = new ArrayList<Double>();
    for (int round = 0; round < STARTS; round++) {
      try (var node = new ServedStore(launcher, HEAP)) {
        afterStop.add(node.millisToReady());
        put(node);
        node.kill();
      }
      try (var node = new ServedStore(launcher, HEAP)) {
        afterKill.add(node.millisToReady());
      }
    }
    figures.put(Figure.READY_AFTER_STOP, Spread.of(afterStop).median());
    figures.put(Figure.READY_AFTER_KILL, Spread.of(afterKill).median());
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

  private void backUp(long blobs, Map<Figure, Double> figures)
      throws IOException, InterruptedException {
    var ofNode = new LiveHeap(folder.resolve("node.gc"));
    var ofCommand = new LiveHeap(folder.resolve("backup.gc"));
    var place = folder.resolve("backup");
    try (var node = new ServedStore(launcher, HEAP + " " + ofNode.jvmOption())) {
      ofNode.collect(node.process());
      long start = System.nanoTime();
      var backup =
          launcher
              .of(
                  HEAP + " " + ofCommand.jvmOption(),
                  "backup",
                  "--to",
                  place.toString(),
                  "--limit",
                  "8GiB")
              .redirectOutput(Redirect.appendTo(launcher.log().toFile()))
              .start();
      ofCommand.watch(backup, () -> ofNode.collect(node.process()));
      requireSuccess(backup, "the backup");
      figures.put(Figure.BACKUP_TIME, (System.nanoTime() - start) / 1e3 / blobs);
    }
    figures.put(Figure.NODE_HEAP, (double) ofNode.take());
    figures.put(Figure.BACKUP_HEAP, (double) ofCommand.take());
    DataFolder.delete(place);
  }

  private void requireSuccess(Process process, String name)
      throws IOException, InterruptedException {
    if (process.waitFor() != 0) {
      throw new IOException(name + " failed; see " + launcher.log());
    }
  }
}
