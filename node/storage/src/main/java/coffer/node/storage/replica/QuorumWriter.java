package coffer.node.storage.replica;

import coffer.node.peer.Member;
import coffer.node.storage.BlobWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The writer of a blob to several nodes or drives. If it loses its quorum, its stages fail, and it
 * may finish the pieces that are left, so that the chunks can be read back. Those stay until it is
 * abandoned.
 */
public interface QuorumWriter extends BlobWriter {

  /** All chunks whose appends had completed when the quorum was lost. */
  @FunctionalInterface
  interface Remains {
    /**
     * Reads chunks, verified by the checksums on disk; one call at a time.
     *
     * @param chunk 0, or the one after those of an earlier call
     * @return that chunk and perhaps later ones, not to be modified
     */
    CompletionStage<List<byte[]>> read(int chunk);
  }

  /**
   * Completes once the blob has failed: with its remains, or with its error if there are none.
   * Never completes for a blob that becomes durable and is kept.
   */
  CompletionStage<Remains> remains();

  /**
   * The pieces of a durable blob.
   *
   * @param holders the node of each flushed piece
   * @param needed the number of pieces that a read needs
   */
  record Flushed(List<Member> holders, int needed) {}

  /** Call only once {@link #finish} has succeeded. */
  Flushed flushed();

  /**
   * As {@link #flushed}, once the pieces that trail the quorum have arrived or failed too. A writer
   * whose end waits for all of them has no others to add.
   */
  default CompletionStage<Flushed> ended() {
    return CompletableFuture.completedStage(flushed());
  }
}
