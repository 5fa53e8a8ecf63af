package coffer.node.object;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** The streams of an object or upload without their data, read from the index page by page. */
@NullMarked
record StreamListing(ObjectIndex index, StreamOwner owner) {
  CompletionStage<Optional<StreamPage>> all() {
    return after(0, Integer.MAX_VALUE);
  }

  /**
   * Returns one page of up to {@code limit}; empty if the owner is missing or replaced meanwhile.
   */
  CompletionStage<Optional<StreamPage>> after(int partNumber, int limit) {
    return index
        .streamsWithoutData(owner, partNumber, limit)
        .thenCompose(
            found -> {
              if (found.isEmpty() || found.get().last() || found.get().extents().size() >= limit) {
                return CompletableFuture.completedFuture(found);
              }
              var page = found.get();
              return after(page.extents().getLast().partNumber(), limit - page.extents().size())
                  .thenApply(
                      rest ->
                          rest.filter(more -> more.group().equals(page.group()))
                              .map(more -> joined(page, more)));
            });
  }

  private static StreamPage joined(StreamPage first, StreamPage rest) {
    var extents = new ArrayList<>(first.extents());
    extents.addAll(rest.extents());
    return new StreamPage(
        rest.group(), rest.encryption(), rest.sealedKey(), rest.moving(), extents, rest.last());
  }
}
