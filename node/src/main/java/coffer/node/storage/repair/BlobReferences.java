package coffer.node.storage.repair;

import coffer.node.peer.placement.Scope;

/** The blobs that this node's index rows refer to. */
public interface BlobReferences {

  /**
   * Visits every blob that an object, part or garbage row refers to, as applied on this node; a
   * full scan. Blocks.
   */
  void forEachBlob(Visitor visitor);

  /**
   * Whether only a garbage row refers to the blob, which is deleted soon and needs no more
   * replicas.
   */
  boolean isGarbage(Scope scope, String blobId);

  /** A visitor of blobs. */
  @FunctionalInterface
  interface Visitor {
    void visit(Scope scope, String blobId);
  }
}
