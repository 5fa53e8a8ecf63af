package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.CheckedWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ShardSums;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.Pieces;
import coffer.stage.StageFailure;
import coffer.store.HeapShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The building of pieces on this node's drives. One thread keeps many steps in flight, so that
 * small blobs share flushes and large ones wait neither for the network nor for the drives. Safe
 * for use by several threads, which together stay within {@link HeapShare#REBUILDING}.
 */
public final class Rebuilder {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;
  private static final Duration WAIT = Duration.ofMillis(10);
  private static final int WAITS_MAX = 100;

  private final LocalBlobs local;
  private final Pieces pieces;
  private final Throttle throttle;
  private final Executor coders;
  private final Consumer<Source> damaged;
  private final Window.Memory memory = new Window.Memory(HeapShare.REBUILDING.bytes());
  private final DamagedSteps damagedSteps = new DamagedSteps();

  /**
   * Bytes beyond those expected, of blobs whose length was unknown; the next step pays for them.
   */
  private final AtomicLong unpaid = new AtomicLong();

  /**
   * Pieces of one blob to be built in one pass. They replace any that are here.
   *
   * @param pieces copies, or shards of one code
   * @param storedBytes the blob's length; 0 if unknown
   * @param sources the best first
   * @param surplus the texts of pieces here that need not keep the new ones off their drives
   */
  public record Job(
      List<PieceId> pieces, long storedBytes, List<Source> sources, Set<String> surplus) {

    /** Each piece of another blob would pass its own checksums. */
    public Job {
      var all = Stream.concat(pieces.stream(), sources.stream().map(Source::piece));
      if (all.map(PieceId::blobId).distinct().count() > 1) {
        throw new IllegalArgumentException("the pieces and sources of a job must be of one blob");
      }
    }

    /** The same job for other pieces. */
    public Job building(List<PieceId> others) {
      return new Job(others, storedBytes, sources, surplus);
    }

    /** The length of each piece, as far as it is known before anything is read. */
    public long pieceBytes() {
      var first = pieces.getFirst();
      if (storedBytes > 0) {
        return first instanceof PieceId.Shard shard
            ? Stripes.of(shard.blobId(), shard.code(), storedBytes).shardBytes()
            : storedBytes;
      }
      return sources.stream()
          .filter(source -> source.piece().equals(first) || source.piece().isSiblingOf(first))
          .mapToLong(source -> Math.max(source.bytes(), (source.chunks() - 1L) * CHUNK))
          .findFirst()
          .orElse(0);
    }
  }

  /** The result for one piece. */
  public sealed interface Outcome {}

  /** It is here, whole, verified and durable. */
  public record Built(long bytes) implements Outcome {}

  /**
   * It was not stored.
   *
   * @param beyondRepair whether that was for damage to the sources alone
   */
  public record Failed(Throwable cause, boolean beyondRepair) implements Outcome {}

  /**
   * @param throttle counts the bytes that are written
   * @param coders for the arithmetic of codes
   * @param damaged gets the sources with a wrong checksum; must not block
   */
  public Rebuilder(
      LocalBlobs local,
      Pieces pieces,
      Throttle throttle,
      Executor coders,
      Consumer<Source> damaged) {
    this.local = local;
    this.pieces = pieces;
    this.throttle = throttle;
    this.coders = coders;
    this.damaged = damaged;
  }

  /**
   * Builds the pieces. Blocks.
   *
   * @param outcomes gets that of each piece, on any thread
   */
  public void build(List<Job> jobs, BiConsumer<PieceId, Outcome> outcomes)
      throws InterruptedException {
    var window = new Window(memory);
    var retries = new ConcurrentLinkedQueue<Attempt>();
    for (var job : jobs) {
      var reads = new SourceReads(pieces, damaged);
      // Only coding needs a length that the index does not know. A source of another length than
      // the index records is not used.
      long length =
          PieceId.isCodable(job.pieces().getFirst().blobId()) ? lengthOf(job) : job.storedBytes();
      var blob = BlobChunks.open(reads, job.sources(), length, coders).join();
      new Attempt(job, blob, Recipe.of(job.pieces(), blob, coders), outcomes, retries)
          .start(window);
    }
    drain(window, retries);
  }

  /**
   * Builds a shard with the help of its own damaged file, whose cells are read unchecked. That
   * succeeds if the damage has hit only the footer, or bytes that stand for padding. The result
   * must have the checksum that the other shards record for it. Blocks.
   *
   * @param own the shard on this node
   * @param others the blob's other pieces; one shard of the same code may be enough
   */
  public Outcome rescue(Source own, List<Source> others) throws InterruptedException {
    var shard = (PieceId.Shard) own.piece();
    var reads = new SourceReads(pieces, damaged);
    var siblings = BlobChunks.open(reads, others, 0, coders).join().shards(shard.code());
    if (siblings.isEmpty()) {
      return new Failed(new IllegalStateException("no other shard can be read"), false);
    }
    var sums = siblings.get().sums();
    var stripes = siblings.get().stripes();
    reads.readUnchecked(own, sums, stripes);
    var sources = Stream.concat(Stream.of(own), others.stream()).toList();
    var blob = BlobChunks.open(reads, sources, sums.blobBytes(), coders).join();
    var numbers = List.of(shard.number());
    var recipes = new ArrayList<Supplier<Recipe>>();
    blob.shards(shard.code()).ifPresent(shards -> recipes.add(() -> new Decoding(shards, numbers)));
    if (blob.isReadable()) {
      // Cutting drops the decoded padding, and writes zeros in its place.
      recipes.add(() -> new Cutting(blob, stripes, numbers, Optional.of(sums), coders));
    }
    var job = new Job(List.of(shard), sums.blobBytes(), sources, Set.of());
    var outcome = new CompletableFuture<Outcome>();
    var window = new Window(memory);
    var retries = new ConcurrentLinkedQueue<Attempt>();
    new Attempt(job, blob, recipes, (_, its) -> outcome.complete(its), retries).start(window);
    drain(window, retries);
    awaitClosed(job.pieces());
    return outcome.join();
  }

  /**
   * Writes a copy again whose file has a damaged footer. Its chunks are read unchecked, and are
   * kept only if what is left of the footer proves them. Blocks.
   *
   * @param storedBytes the blob's length according to the index
   */
  public Outcome rescue(PieceId.Copy own, long storedBytes) throws InterruptedException {
    var outcome = new CopyRescue(local, throttle).attempt(own, storedBytes);
    awaitClosed(List.of(own));
    return outcome;
  }

  /** Waits for the attempts in the window, and makes those that follow from their failures. */
  private void drain(Window window, Queue<Attempt> retries) throws InterruptedException {
    for (window.drain(); !retries.isEmpty(); window.drain()) {
      var retry = retries.remove();
      awaitClosed(retry.job.pieces());
      retry.start(window);
    }
  }

  /** A writer is abandoned in the background, and until then the next is refused. */
  private void awaitClosed(List<PieceId> abandoned) throws InterruptedException {
    for (int waits = 0;
        waits < WAITS_MAX && abandoned.stream().map(PieceId::text).anyMatch(local::isOpen);
        waits++) {
      Thread.sleep(WAIT);
    }
  }

  /**
   * Whether a damaged chunk or cell of a piece can be had from no source, for damage alone. Blocks.
   *
   * @param sources all pieces of the blob
   */
  public boolean isBeyondRepair(PieceId piece, int chunk, List<Source> sources) {
    var reads = new SourceReads(pieces, damaged);
    var blob = BlobChunks.open(reads, sources, 0, coders).join();
    Optional<CompletableFuture<?>> read =
        switch (piece) {
          case PieceId.Copy _ -> Optional.of(blob.chunk(chunk).toCompletableFuture());
          case PieceId.Shard(var _, var code, int number) ->
              blob.shards(code)
                  .filter(any -> !blob.hasMoreThan(code))
                  .map(shards -> shards.cells(chunk, List.of(number)));
        };
    return read.map(its -> its.handle((bytes, failed) -> failed != null).join()).orElse(false)
        && reads.foundOnlyDamage();
  }

  private static long lengthOf(Job job) {
    return job.storedBytes() > 0
        ? job.storedBytes()
        : job.sources().stream()
            .filter(source -> source.piece() instanceof PieceId.Copy)
            .mapToLong(Source::bytes)
            .findFirst()
            .orElse(0);
  }

  /**
   * The work on a job by the first of some recipes: reads overlap, and appends follow each other.
   */
  private final class Attempt {
    private final Job job;
    private final BlobChunks blob;
    private final List<Supplier<Recipe>> recipes;
    private final BiConsumer<PieceId, Outcome> outcomes;
    private final Queue<Attempt> retries;
    private final List<BlobWriter> writers = new ArrayList<>();

    Attempt(
        Job job,
        BlobChunks blob,
        List<Supplier<Recipe>> recipes,
        BiConsumer<PieceId, Outcome> outcomes,
        Queue<Attempt> retries) {
      this.job = job;
      this.blob = blob;
      this.recipes = recipes;
      this.outcomes = outcomes;
      this.retries = retries;
    }

    void start(Window window) throws InterruptedException {
      if (recipes.isEmpty()) {
        fail(new IllegalStateException("too few pieces can be read"));
        return;
      }
      var recipe = recipes.getFirst().get();
      var lasting = lastingDamage(recipe, window);
      if (lasting.isPresent()) {
        fail(lasting.get());
        return;
      }
      var written = CompletableFuture.completedFuture(0L);
      try {
        local.requireRoom(job.pieceBytes());
        job.pieces().forEach(piece -> writers.add(replace(piece, recipe)));
        for (int step = 0; step < recipe.steps() && !written.isCompletedExceptionally(); step++) {
          written = start(recipe, step, written, window);
        }
      } catch (ChunkStoreException refused) {
        written = written.thenCompose(total -> CompletableFuture.failedFuture(refused));
      } catch (InterruptedException | RuntimeException stopped) {
        var _ = written.whenComplete((total, failed) -> writers.forEach(BlobWriter::abandon));
        throw stopped;
      }
      window.add(
          written
              .thenCompose(total -> finish(recipe.verify(), total))
              .exceptionally(
                  failed -> {
                    fail(failed);
                    return null;
                  }));
    }

    private BlobWriter replace(PieceId piece, Recipe recipe) {
      return CheckedWriter.ofReplacement(
          local.replace(piece.text(), OptionalLong.of(recipe.pieceBytes()), job.surplus()),
          job.storedBytes() > 0 ? OptionalLong.of(job.pieceBytes()) : OptionalLong.empty(),
          local.violations());
    }

    private CompletableFuture<Long> start(
        Recipe recipe, int step, CompletableFuture<Long> before, Window window)
        throws InterruptedException {
      long known = job.pieceBytes();
      long length = Math.clamp(known - (long) step * CHUNK, 1, CHUNK);
      throttle.take(length * writers.size() + unpaid.getAndSet(0));
      return window.start(
          (known == 0 ? CHUNK : length) * recipe.cellsInMemory(),
          () -> {
            var read = read(recipe, step);
            return before.thenCompose(total -> read.thenCompose(cells -> append(cells, total)));
          });
    }

    /** The failure of the step that ended the last such attempt, if it fails again. Blocks. */
    private Optional<Throwable> lastingDamage(Recipe recipe, Window window)
        throws InterruptedException {
      int step = damagedSteps.take(key(recipe)).orElse(0);
      if (step == 0 || step >= recipe.steps()) {
        return Optional.empty();
      }
      return window
          .start((long) CHUNK * recipe.cellsInMemory(), () -> read(recipe, step))
          .handle((_, failed) -> Optional.ofNullable(failed))
          .join();
    }

    private CompletableFuture<Recipe.Step> read(Recipe recipe, int step) {
      return recipe
          .read(step)
          .toCompletableFuture()
          .whenComplete(
              (_, failed) -> {
                if (failed != null && Pieces.isDamaged(failed)) {
                  damagedSteps.add(key(recipe), step);
                }
              });
    }

    private DamagedSteps.Key key(Recipe recipe) {
      return new DamagedSteps.Key(job.pieces(), recipe.getClass());
    }

    private CompletableFuture<Long> append(Recipe.Step step, long total) {
      step.count().run();
      int length = step.length();
      return forEach(at -> writers.get(at).append(step.cells()[at], length))
          .thenApply(stored -> total + length);
    }

    private CompletableFuture<Void> finish(Optional<ShardSums> sums, long total) {
      unpaid.addAndGet(Math.max(0, total - job.pieceBytes()) * writers.size());
      return forEach(
          at -> {
            var writer = writers.get(at);
            return sums.map(writer::finish)
                .orElseGet(writer::finish)
                .<Outcome>thenApply(durable -> new Built(total))
                .exceptionally(
                    failed -> {
                      writer.abandon();
                      return new Failed(StageFailure.cause(failed), false);
                    })
                .thenAccept(outcome -> outcomes.accept(job.pieces().get(at), outcome));
          });
    }

    private CompletableFuture<Void> forEach(IntFunction<CompletionStage<Void>> ofWriter) {
      return CompletableFuture.allOf(
          IntStream.range(0, writers.size())
              .mapToObj(at -> ofWriter.apply(at).toCompletableFuture())
              .toArray(CompletableFuture<?>[]::new));
    }

    private void fail(Throwable failed) {
      writers.forEach(BlobWriter::abandon);
      var cause = StageFailure.cause(failed);
      var reads = blob.reads();
      boolean ofSources = cause instanceof WrongRebuildException || reads.anyFailed();
      if (ofSources && recipes.size() > 1) {
        retries.add(new Attempt(job, blob, recipes.subList(1, recipes.size()), outcomes, retries));
      } else if (Pieces.isDamaged(cause)
          && job.pieces().size() > 1
          && job.pieces().getFirst() instanceof PieceId.Shard) {
        // A shard that is beyond repair must not keep the sound ones from being copied.
        for (var piece : job.pieces()) {
          var alone = job.building(List.of(piece));
          retries.add(
              new Attempt(alone, blob, Recipe.of(alone.pieces(), blob, coders), outcomes, retries));
        }
      } else {
        var outcome =
            new Failed(
                cause, reads.foundOnlyDamage() && (recipes.isEmpty() || Pieces.isDamaged(cause)));
        job.pieces().forEach(piece -> outcomes.accept(piece, outcome));
      }
    }
  }
}
