package coffer.rig.measure;

import coffer.lab.cluster.FolderTree;
import coffer.lab.cluster.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A measurement of healing: how fast a node without data copies its replicas from others. */
public final class Healing {
  private static final int MIB = 1 << 20;
  private static final int LARGE = 8 * MIB;
  private static final int SMALL = MIB / 4;
  private static final int TINY = 16 << 10;
  private static final int FILLERS = 16;
  private static final int DISK_MIB = 1024;
  private static final int FREE_TIMES = 4;

  /** For which the clients' latency is measured before and after the refill. */
  private static final Duration CALM = Duration.ofSeconds(20);

  private final MeasuredCluster cluster;

  private Healing(MeasuredCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * What is measured. Sizes are the totals in MiB of objects of 8 MiB, 256 KiB and 16 KiB.
   *
   * @param clients at each of the two other nodes during the refill; 0 for an idle cluster
   */
  public record Plan(int large, int small, int tiny, int clients) {
    long bytes() {
      return ((long) large + small + tiny) * MIB;
    }
  }

  /** Runs the measurement in a new folder, and prints the results. */
  public static void run(Path folder, Plan plan) throws IOException, InterruptedException {
    Files.createDirectories(folder);
    long free = Files.getFileStore(folder).getUsableSpace();
    if (free < plan.bytes() * FREE_TIMES) {
      throw new IOException("three replicas need more than the " + free + " B of free space");
    }
    printDisk(folder);
    try (var cluster = MeasuredCluster.start(folder)) {
      new Healing(cluster).measure(plan);
    }
    printDisk(folder);
  }

  private static void printDisk(Path folder) throws IOException {
    System.out.printf(
        "disk: %s sequential, forced at the end of 1 GiB; %s, forced each 8 MiB%n",
        rate(DiskBenchmark.write(folder, DISK_MIB, DISK_MIB)),
        rate(DiskBenchmark.write(folder, DISK_MIB, LARGE / MIB)));
  }

  private static String rate(double bytesPerSecond) {
    return "%.0f MB/s".formatted(bytesPerSecond / 1e6);
  }

  private void measure(Plan plan) throws IOException, InterruptedException {
    long begun = System.nanoTime();
    fill("large", LARGE, plan.large() / (LARGE / MIB));
    fill("small", SMALL, plan.small() * (MIB / SMALL));
    fill("tiny", TINY, plan.tiny() * (MIB / TINY));
    double putSeconds = (System.nanoTime() - begun) / 1e9;
    cluster.awaitHealed();
    var others = cluster.all().subList(0, cluster.all().size() - 1);
    try (var load = new SmallRequests(cluster, others, plan.clients())) {
      var calm = plan.clients() > 0 ? CALM : Duration.ZERO;
      Thread.sleep(calm);
      long wiped = System.nanoTime();
      var refill = refill(cluster.all().getLast());
      System.out.printf("refill: %.2f times the rate of the PUTs%n", putSeconds / refill.seconds());
      Thread.sleep(calm);
      if (plan.clients() > 0) {
        System.out.printf(
            "clients' p99: %.1f ms before, %.1f ms during the refill, %.1f ms after%n",
            load.p99(wiped - calm.toNanos() / 2, wiped),
            load.p99(refill.from, refill.to),
            load.p99(refill.to, System.nanoTime()));
      }
    }
  }

  private Progress refill(NodeId victim) throws IOException, InterruptedException {
    long before = bytes(cluster.nodes().data(victim));
    cluster.nodes().kill(victim);
    long begun = System.nanoTime();
    cluster.nodes().wipeAndRejoin(victim);
    long ready = System.nanoTime();
    var progress = watch(victim, ready);
    double total = (System.nanoTime() - begun) / 1e9;
    long after = bytes(cluster.nodes().data(victim));
    System.out.printf(
        "healing: %,d B in %.1f s of copying, %s; ready %.1f s after the wipe, whole"
            + " after %.1f s; data folder %,d B before, %,d B after%n",
        progress.bytes,
        progress.seconds(),
        rate(progress.bytes / progress.seconds()),
        (ready - begun) / 1e9,
        total,
        before,
        after);
    return progress;
  }

  private record Progress(long bytes, long from, long to) {
    double seconds() {
      return (to - from) / 1e9;
    }
  }

  /**
   * Waits until all replicas are copied. The duration is counted from the last poll without
   * progress to the first one with all bytes.
   */
  private Progress watch(NodeId victim, long ready) throws IOException, InterruptedException {
    var url = cluster.nodes().network().endpoint(victim).resolve("/-/metrics");
    long from = ready;
    long to = ready;
    long last = 0;
    long printed = ready;
    do {
      long bytes = healedBytes(url);
      long now = System.nanoTime();
      if (bytes == 0) {
        from = now;
      }
      if (bytes > last) {
        last = bytes;
        to = now;
      }
      if (now - printed > 5_000_000_000L) {
        printed = now;
        System.out.printf("  %.0f s: %,d B%n", (now - ready) / 1e9, bytes);
      }
    } while (!cluster.nodes().awaitHealed(Duration.ofMillis(100)));
    return new Progress(Math.max(last, healedBytes(url)), from, to);
  }

  private static long healedBytes(URI url) throws IOException {
    try (var body = url.toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("coffer_bytes_healed_total"))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
          .sum();
    }
  }

  private static long bytes(Path folder) throws IOException {
    return FolderTree.files(folder).stream().mapToLong(Healing::size).sum();
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (java.nio.file.NoSuchFileException gone) {
      return 0;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void fill(String name, int size, int count) throws IOException, InterruptedException {
    if (count == 0) {
      return;
    }
    long begun = System.nanoTime();
    var next = new AtomicInteger();
    var tasks = new ArrayList<Callable<Boolean>>();
    for (int filler = 0; filler < FILLERS; filler++) {
      var node = cluster.all().get(filler % cluster.all().size());
      tasks.add(
          () -> {
            try (var s3 = cluster.clientOf(node)) {
              put(s3, name, size, count, next);
              return true;
            }
          });
    }
    try (var threads = Executors.newFixedThreadPool(FILLERS)) {
      for (var done : threads.invokeAll(tasks)) {
        done.get();
      }
    } catch (ExecutionException failed) {
      throw new IOException("cannot fill the cluster", failed.getCause());
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    System.out.printf(
        "filled with %d objects of %d KiB: %s%n",
        count, size >> 10, rate((double) count * size / seconds));
  }

  private static void put(S3Client s3, String name, int size, int count, AtomicInteger next) {
    var body = new byte[size];
    new Random(size).nextBytes(body);
    for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
      var key = name + "/" + number;
      s3.putObject(
          request -> request.bucket(MeasuredCluster.BUCKET).key(key), RequestBody.fromBytes(body));
    }
  }
}
