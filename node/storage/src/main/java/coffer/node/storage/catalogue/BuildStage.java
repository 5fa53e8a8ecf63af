package coffer.node.storage.catalogue;

import coffer.node.storage.BlobId;
import java.util.Optional;

/** How far the catalogue has been built from the blobs that the store had before it. */
public sealed interface BuildStage {
  BuildStage FIRST = new Rows(Optional.empty());

  /** The rows of packed blobs are entered, in the order of their ids. */
  record Rows(Optional<BlobId> after) implements BuildStage {}

  /** The other blobs are entered by an audit. */
  record Shelves() implements BuildStage {}

  /** Every blob has its entry. */
  record Complete() implements BuildStage {}

  static BuildStage after(BlobId entered) {
    return new Rows(Optional.of(entered));
  }
}
