package coffer.node.storage.journal;

/** How the files of a chunk store are opened. */
public enum OpenMode {
  /** For reads and writes. What a crash has left in the logs is flushed where it is. */
  WRITE,

  /**
   * For reads and writes after a fault. After a failed fsync, Linux keeps the unwritten bytes in
   * its cache and lets the next fsync succeed. So the content of the logs is written to new files.
   */
  RECOVER,

  /** For reads. No file is created or changed. */
  READ
}
