package coffer.node.peer.partition;

import java.util.List;
import java.util.function.Function;

/**
 * A partition of a list at one moment, divided at a {@link Horizon}.
 *
 * @param older the digest of the blobs that are not new
 * @param newest the others, in the order of their ids
 */
public record Cut<D>(D older, List<ListedBlob> newest) {
  public Cut {
    newest = List.copyOf(newest);
  }

  /** The same cut with another form of the digest. */
  public <E> Cut<E> map(Function<D, E> digest) {
    return new Cut<>(digest.apply(older), newest);
  }
}
