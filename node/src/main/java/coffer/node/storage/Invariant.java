package coffer.node.storage;

/** The invariants that a node checks before it acknowledges, moves or deletes stored data. */
public enum Invariant {
  /** An acknowledged blob survives the loss of one failure domain, and has min-redundancy. */
  WRITE_HAS_QUORUM,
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
  /** No blob is still read from a journal file or table that is deleted. */
  SHARED_FILE_IS_REPLACED
}
