package coffer.node.peer.partition;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The blobs that this node holds, by partition. It includes each blob from the moment that its
 * write is acknowledged. Methods block, and throw while the catalogue is not {@link #complete};
 * that one and {@link #totals} do neither.
 */
public interface Catalogue {
  /** The number and length of copies. */
  record Totals(long blobs, long storedBytes) {}

  /** False while the catalogue is being built from a store that had none. */
  boolean complete();

  /** Of the blobs that are in the catalogue so far. */
  Totals totals();

  /** The sum of {@link HeldBlob#digest} for each partition. Reads no blob's entry. */
  List<Digest> digests();

  /**
   * The next blobs of a partition in the order of their ids.
   *
   * @return fewer than {@code limit} only at the end of the partition
   */
  List<HeldBlob> page(int partition, Optional<String> after, int limit);

  /**
   * The next of all blobs, in a fixed order that is good for reading them from the disk.
   *
   * @param after the last id of the previous page; that blob may be gone by now
   * @return fewer than {@code limit} only at the end
   */
  List<HeldBlob> inDiskOrder(Optional<String> after, int limit);

  Optional<HeldBlob> find(String blobId);

  /**
   * Corrects the entries of files that have vanished or appeared behind the store's back. Lists
   * only folders that have changed since their last audit. The store also does this by itself from
   * time to time, and before its first answer after a start. Waits for a catalogue that is being
   * built.
   */
  default void audit() {}

  /**
   * Adds a listener for the id of each blob whose entry an audit or a read has corrected. It is
   * called on any thread, and must not block.
   */
  default void onCorrection(Consumer<String> listener) {}
}
