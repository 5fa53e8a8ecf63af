package coffer.node.storage;

/** The invariants that a node checks before it acknowledges, moves or deletes stored data. */
public enum Invariant {
  /** An acknowledged blob survives the loss of one failure domain, and has min-redundancy. */
  WRITE_HAS_QUORUM,
  /** An acknowledged blob has all the bytes that were announced for it. */
  WRITE_IS_WHOLE,
  /** A drive acknowledges a piece, or lets it replace another, only with all its bytes flushed. */
  WRITE_IS_FLUSHED,
  /** The writer of an acknowledged blob abandons neither the blob nor a piece that it needs. */
  ACKNOWLEDGED_BLOB_STAYS,
  /** A writer that is abandoned deletes no complete piece that another writer has stored. */
  ABANDONED_PIECE_IS_OWN,
  /** No object or upload refers to a blob that is deleted because its write has failed. */
  DISCARDED_BLOB_IS_UNREFERENCED,
  /** A piece that the repair stores has the length that the index records for it. */
  REPLACEMENT_IS_WHOLE,
  /** A start deletes no finished blob file, and cuts no intact record off the journal. */
  LEFTOVER_IS_UNFINISHED,
  /** A database that replaces a damaged one has each of its tables, and rows for them. */
  SALVAGE_KEEPS_TABLES,
  /** A file that was set aside is deleted only when the store has its blobs, or after 30 days. */
  SET_ASIDE_FILE_IS_SPENT,
  /** No object or upload refers to a blob that the garbage collection deletes. */
  GARBAGE_IS_UNREFERENCED,
  /** A deleted surplus piece is withdrawn and has no slot here, and confirmed pieces replace it. */
  SURPLUS_IS_REPLACED,
  /**
   * A blob that the sweep deletes has spent its whole period in a quarantine that is not paused.
   */
  QUARANTINE_IS_SERVED,
  /** A piece moves to a drive that has neither that piece nor a sibling. */
  MOVE_KEEPS_SIBLINGS_APART,
  /** Only the holder of a piece's claim deletes its duplicates, and never on the claimed drive. */
  MOVE_KEEPS_PIECE,
  /** A journal file or table is deleted only when its blobs are durable in another. */
  SHARED_FILE_IS_REPLACED
}
