package coffer.node.storage;

import coffer.node.peer.placement.Scope;
import java.util.OptionalInt;

/**
 * The chunks that may be unreadable. A reader tries them before it promises an object, since an
 * answer that has begun can only be cut off. They are hints: the read decides. No method blocks.
 */
public interface SuspectChunks {
  /** Stands for all chunks of a blob. */
  int ALL = -1;

  /** Suspects nothing, and learns nothing. */
  SuspectChunks NONE =
      new SuspectChunks() {
        @Override
        public OptionalInt of(String blobId) {
          return OptionalInt.empty();
        }

        @Override
        public void unreadable(Scope scope, String blobId, int chunk) {}

        @Override
        public void readable(String blobId) {}
      };

  /** A suspect chunk of the blob, or {@link #ALL}. */
  OptionalInt of(String blobId);

  /** Reports that all replicas answered, and none with the authentic chunk. */
  void unreadable(Scope scope, String blobId, int chunk);

  /** Reports that the suspect chunk could be read. */
  void readable(String blobId);
}
