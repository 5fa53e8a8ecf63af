package coffer.store.job;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The durable, replicated table that holds the jobs. Its rows have versions like those of the key
 * ring, but stay on the disk. Stages fail with {@link coffer.store.StoreException}.
 */
public interface JobRows {
  /**
   * Some rows whose ids have a prefix, in the order of the ids, with all acknowledged writes. Large
   * rows make the list shorter than its limit, so only an empty list means that there are no more.
   *
   * @param after the rows have greater ids
   */
  CompletionStage<List<Row>> list(String prefix, String after, int limit);

  /**
   * Applies all writes atomically.
   *
   * @return false if a row did not have the expected version; nothing was changed
   */
  CompletionStage<Boolean> write(List<Write> writes);

  /** A number that grows when this node applies a change of rows. */
  long revision();
}
