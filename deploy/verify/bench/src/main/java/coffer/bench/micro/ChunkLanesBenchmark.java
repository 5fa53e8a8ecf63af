package coffer.bench.micro;

import coffer.node.storage.BlobStore;
import coffer.node.storage.disk.Disk;
import coffer.worker.Workers;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Benchmarks of a node's blob store, without HTTP and encryption: writing a blob durably, and
 * reading its first chunk. Blobs below 512 KiB are packed together, others have a file each. In
 * blobs or chunks per second, one at a time.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@SuppressWarnings("NullAway.Init") // set by JMH's @Setup
public class ChunkLanesBenchmark {
  /** Limit of bytes on the disk; older blobs are deleted. */
  private static final long KEPT_BYTES = 1L << 30;

  @Param({"65536", "1048576", "16777216"})
  public int runBytes;

  private final Deque<String> kept = new ArrayDeque<>();
  private final byte[] chunk = new byte[BlobStore.CHUNK_BYTES];
  private NodeParts parts;
  private Disk disk;

  /** Opens an empty store and writes a blob. */
  @Setup
  public void setUp() {
    new SplittableRandom(1).nextBytes(chunk);
    parts = new NodeParts();
    disk =
        Disk.open(
            parts.folder().resolve("chunks"), Clock.systemUTC(), parts.system(), new Workers());
    write();
  }

  @TearDown
  public void tearDown() {
    disk.close();
    parts.close();
  }

  /** Writes a blob, and deletes the oldest one if the limit is reached. */
  @Benchmark
  public void write() {
    var length = OptionalLong.of(runBytes);
    var run = disk.begin(disk.newBlobId(length), length);
    List<CompletableFuture<?>> steps = new ArrayList<>();
    for (int at = 0; at < runBytes; at += chunk.length) {
      steps.add(run.append(chunk, Math.min(chunk.length, runBytes - at)).toCompletableFuture());
    }
    steps.forEach(CompletableFuture::join);
    run.finish().toCompletableFuture().join();
    kept.add(run.blobId());
    if (kept.size() > Math.max(1, KEPT_BYTES / runBytes)) {
      disk.delete(List.of(kept.removeFirst())).toCompletableFuture().join();
    }
  }

  @Benchmark
  public byte[] read() {
    return disk.read(kept.getLast(), 0).toCompletableFuture().join();
  }
}
