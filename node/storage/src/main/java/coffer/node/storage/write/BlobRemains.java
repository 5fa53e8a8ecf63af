package coffer.node.storage.write;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** All chunks whose appends had completed when a blob lost its quorum. */
@FunctionalInterface
interface BlobRemains {
  /**
   * Reads chunks, verified by the checksums on disk; one call at a time.
   *
   * @param chunk 0, or the one after those of an earlier call
   * @return that chunk and perhaps later ones, not to be modified
   */
  CompletionStage<List<byte[]>> read(int chunk);
}
