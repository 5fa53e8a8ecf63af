package coffer.node.peer.level;

/**
 * What a release can read and obeys. Each level includes those before it. A release that adds one
 * also raises the version of the file {@code identity}, so that a node never falls below a level
 * that it has told others.
 */
public enum FeatureLevel {
  /** Commit 7904da4, and any node of which nothing is known. */
  FIRST,

  /** Commit 3bcc319: documents of buckets, access points, and blobs with a file of their own. */
  DOCUMENTS,

  /**
   * Repair by partitions, rotated root credentials, ABAC and the block of SSE-C. From this level
   * on, nodes state theirs when they join, and leaders refuse lower ones.
   */
  PARTITIONS,

  /** Release 0.4.0: batch jobs, ended sessions, the guards of replication, and packed shards. */
  JOBS,

  /**
   * Release 0.5.0: a replaced certificate authority, retired key material, re-encryption, and index
   * nodes.
   */
  REVOCATION,

  /**
   * Release 0.6.0: encrypted log entries, sealed checksums, and a key for each use of a KMS key.
   */
  SECRECY;

  /** The level from which a group may be held by chosen nodes only. */
  public static final FeatureLevel INDEX_NODES = REVOCATION;

  /** That of this release. */
  public static final FeatureLevel OWN = SECRECY;

  /** As it is stored, sent and shown; from 1. */
  @SuppressWarnings("EnumOrdinal") // levels are only ever appended
  public int number() {
    return ordinal() + 1;
  }
}
