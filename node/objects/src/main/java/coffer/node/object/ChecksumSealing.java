package coffer.node.object;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.SealedKey;
import coffer.kms.service.KeyOperator;
import coffer.node.index.ObjectIndex;
import coffer.node.index.OpenChecksums;
import coffer.node.index.record.Extent;
import coffer.node.index.record.StreamKey;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.store.object.Requester;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Seals the checksums of a stored object or upload, a page of streams at a time. It reads no data,
 * so it serves locked versions and disabled keys too. Those under SSE-C stay as they are.
 *
 * @param isGone whether nobody can open a sealed key; the values under it are dropped
 */
@NullMarked
public record ChecksumSealing(
    ObjectIndex index, StoredStreams streams, Predicate<SealedKey> isGone) {
  private static final Requester OPERATOR = Requester.of(KeyOperator.PRINCIPAL);

  /**
   * Returns whether anything was sealed. Fails with ConditionalRequestConflict if the owner changes
   * meanwhile.
   */
  public CompletionStage<Boolean> seal(StreamOwner owner) {
    return sealAfter(owner, 0, false);
  }

  /** Seals what a search has found. Fails as {@link #seal(StreamOwner)}. */
  public CompletionStage<Void> seal(OpenChecksums.Finding finding) {
    var owner = finding.owner();
    if (finding.completion().isPresent()) {
      var key =
          finding
              .completion()
              .filter(isGone.negate())
              .map(
                  under ->
                      streams
                          .checksumKeys()
                          .ofCompletion(
                              owner.bucket(), owner.uploadId().orElseThrow(), under, OPERATOR));
      return index.sealCompletion(owner, key);
    }
    // A restore can put an object's old row above streams that are sealed already.
    return seal(owner)
        .thenCompose(
            changed ->
                changed
                    ? CompletableFuture.completedFuture(null)
                    : index.sealChecksums(owner, List.of()));
  }

  private CompletionStage<Boolean> sealAfter(StreamOwner owner, int partNumber, boolean before) {
    return index
        .streamsWithoutData(owner, partNumber, StreamKey.AT_ONCE_MAX)
        .thenComposeAsync(
            found -> {
              var due = found.map(page -> due(owner, page)).orElse(List.of());
              boolean changed = before || !due.isEmpty();
              CompletionStage<Void> sealed =
                  due.isEmpty()
                      ? CompletableFuture.completedFuture(null)
                      : index.sealChecksums(owner, due);
              return sealed.thenCompose(
                  _ ->
                      found.isEmpty() || found.get().last()
                          ? CompletableFuture.completedFuture(changed)
                          : sealAfter(
                              owner, found.get().extents().getLast().partNumber(), changed));
            });
  }

  private List<StreamKey> due(StreamOwner owner, StreamPage page) {
    return page.extents().stream()
        .filter(Extent::hasOpenChecksum)
        .filter(stream -> stream.sealedKey().purpose() != SealedKey.Purpose.CUSTOMER_KEY)
        .map(stream -> new StreamKey(stream.partNumber(), stream.streamId(), key(owner, stream)))
        .toList();
  }

  private Optional<ChecksumKey> key(StreamOwner owner, Extent stream) {
    return isGone.test(stream.sealedKey())
        ? Optional.empty()
        : Optional.of(streams.checksumKeys().of(owner.bucket(), stream, OPERATOR));
  }
}
