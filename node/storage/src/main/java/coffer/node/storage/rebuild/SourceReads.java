package coffer.node.storage.rebuild;

import coffer.node.storage.BlobStore;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.Pieces;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * The checked reads of one blob's pieces, and what they have shown. Safe for use by several
 * threads.
 */
final class SourceReads {
  private final Pieces pieces;
  private final Consumer<Source> damaged;

  /** Those that have failed for another reason than damage, which concerns one chunk only. */
  private final Set<Source> failing = ConcurrentHashMap.newKeySet();

  private final Set<Source> reported = ConcurrentHashMap.newKeySet();
  private final Map<Source, Unchecked> unchecked = new ConcurrentHashMap<>();
  private volatile boolean mayPass;

  /** What the footer of a shard would tell. */
  private record Unchecked(ShardSums sums, Stripes stripes) {}

  /**
   * @param damaged gets each source with a wrong checksum once, on any thread
   */
  SourceReads(Pieces pieces, Consumer<Source> damaged) {
    this.pieces = pieces;
    this.damaged = damaged;
  }

  /**
   * Has a shard read without its footer and the checksums in it, and with zeros in place of its
   * padding. The caller must verify what it builds from such cells.
   */
  void readUnchecked(Source shard, ShardSums sums, Stripes stripes) {
    unchecked.put(shard, new Unchecked(sums, stripes));
  }

  /**
   * Reads a chunk or cell from the first source that has it undamaged.
   *
   * @param sources at least one
   * @param length tells the lengths that it can have
   */
  CompletableFuture<byte[]> read(List<Source> sources, int chunk, IntPredicate length) {
    var source =
        sources.stream().filter(one -> !isFailing(one)).findFirst().orElse(sources.getFirst());
    var others = sources.stream().filter(other -> !other.equals(source)).toList();
    var read =
        readFrom(source, chunk)
            .thenApply(
                bytes -> {
                  if (!length.test(bytes.length)) {
                    throw new IllegalStateException("a chunk of the wrong length");
                  }
                  return bytes;
                });
    return noted(source, read)
        .exceptionallyCompose(
            failed ->
                others.isEmpty()
                    ? CompletableFuture.failedFuture(failed)
                    : read(others, chunk, length));
  }

  private CompletionStage<byte[]> readFrom(Source source, int chunk) {
    var shard = unchecked.get(source);
    if (shard == null) {
      return pieces.readChecked(source.node(), source.piece().text(), chunk);
    }
    // The file may be truncated or unreadable where it has only padding and the footer.
    int length = shard.stripes().cellBytes(chunk);
    int data = length - shard.stripes().paddingBytes(chunk, source.piece().number());
    if (data == 0) {
      return CompletableFuture.completedFuture(new byte[length]);
    }
    long from = (long) chunk * BlobStore.CHUNK_BYTES;
    return pieces
        .readRange(source.node(), source.piece().text(), new StoredRange(from, from + data))
        .thenApply(bytes -> Arrays.copyOf(bytes, length));
  }

  /** The sums in a shard's footer; empty if they cannot be read. */
  CompletableFuture<Optional<ShardSums>> sums(Source shard) {
    if (unchecked.get(shard) instanceof Unchecked(var sums, var _)) {
      return CompletableFuture.completedFuture(Optional.of(sums));
    }
    return noted(shard, pieces.sums(shard.node(), shard.piece().text()))
        .handle((sums, failed) -> Optional.ofNullable(sums));
  }

  private <T> CompletableFuture<T> noted(Source source, CompletionStage<T> read) {
    return read.toCompletableFuture()
        .whenComplete(
            (result, failed) -> {
              if (failed != null) {
                note(source, failed);
              }
            });
  }

  private void note(Source source, Throwable failed) {
    if (!Pieces.isDamaged(failed)) {
      failing.add(source);
      mayPass = true;
    } else if (reported.add(source)) {
      damaged.accept(source);
    }
  }

  boolean isFailing(Source source) {
    return failing.contains(source);
  }

  boolean anyFailed() {
    return mayPass || !reported.isEmpty();
  }

  /** Whether reads have failed, and all for damage. */
  boolean foundOnlyDamage() {
    return !mayPass && !reported.isEmpty();
  }
}
