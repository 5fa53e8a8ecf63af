package coffer.node.index.quota;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;

/** The limits on the writes of one batch, which sees them in order. */
@FunctionalInterface
public interface WriteLimits {
  /** Where no bucket and no account has a quota. */
  WriteLimits NONE = (before, changes) -> {};

  /**
   * Counts the changes of a call as made, or fails with {@link coffer.store.StoreException}.
   *
   * @param before the rows with the earlier changes of the batch
   */
  void admit(IndexView before, RowChanges changes);
}
