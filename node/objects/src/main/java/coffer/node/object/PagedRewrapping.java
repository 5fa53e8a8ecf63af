package coffer.node.object;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The commit of new keys for an object whose extents do not fit into one log entry. As in a
 * re-encryption, the object stays readable in between, and its row changes with the last page.
 *
 * @param extents all of the object, in the order of the keys
 */
record PagedRewrapping(ObjectIndex index, StreamOwner owner, List<Extent> extents, NewKeys keys) {
  /** So many extents fit into a log entry even if they all have inline data. */
  private static final int PAGE_STREAMS = 100;

  /** Fails with ConditionalRequestConflict if the object changes meanwhile. */
  CompletionStage<Void> commit() {
    return index
        .streams(owner, 0)
        .thenCompose(first -> commit(first.orElseThrow(PagedRewrapping::conflict), 0));
  }

  private CompletionStage<Void> commit(StreamPage first, int from) {
    int end = Math.min(from + PAGE_STREAMS, extents.size());
    boolean last = end == extents.size();
    var replacements =
        IntStream.range(from, end)
            .mapToObj(at -> extents.get(at).rewrapped(keys.sealedKey(), keys.wrappedKeys().get(at)))
            .map(extent -> new NewStreams.Replacement(extent.streamId(), extent))
            .toList();
    var page =
        new NewStreams(
            first.group(),
            first.sealedKey(),
            keys.encryption(),
            keys.sealedKey(),
            replacements,
            last);
    return index
        .replaceStreams(owner, page)
        .thenComposeAsync(
            finished -> {
              if (last && !finished) {
                throw conflict();
              }
              return last ? CompletableFuture.<Void>completedStage(null) : commit(first, end);
            });
  }

  private static StoreException conflict() {
    return new StoreException(Failure.CONFLICT);
  }
}
