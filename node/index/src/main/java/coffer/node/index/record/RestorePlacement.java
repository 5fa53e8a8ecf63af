package coffer.node.index.record;

/** What becomes of an object or a version of a backup in a bucket that is in use. */
public enum RestorePlacement {
  /** The bucket has it already. */
  THERE,
  /** The bucket has something else in its place, which stays. */
  KEPT,
  /** It would replace an object, which stays, because its own KMS key is missing or not enabled. */
  KEY_UNUSABLE,
  /** It is an older version, and the bucket has no versioning. */
  UNVERSIONED,
  /** It becomes the object of its key, with the version id that it had. */
  CURRENT,
  /** It becomes the object of its key, as a new version where there are versions. */
  ON_TOP,
  /** It becomes an older version, with the id that it had. */
  OLDER,
  /** The bucket has it already, and its data is replaced by that of the backup. */
  MENDED;

  /** Whether it is written. */
  public boolean isWritten() {
    return switch (this) {
      case THERE, KEPT, KEY_UNUSABLE, UNVERSIONED -> false;
      case CURRENT, ON_TOP, OLDER, MENDED -> true;
    };
  }
}
