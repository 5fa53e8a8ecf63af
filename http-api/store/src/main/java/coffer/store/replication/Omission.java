package coffer.store.replication;

import java.util.Locale;

/** What a rule leaves out although nothing has failed: a version, or a property of its replica. */
public enum Omission {
  KMS("not sent: under SSE-KMS or DSSE-KMS, and the rule has no ReplicaKmsKeyID"),
  TAG_FILTER("not sent: without the tags of the rule's filter"),
  DELETE_MARKER("not sent: delete markers, for which the rule is not enabled"),
  LIFECYCLE_MARKER("not sent: delete markers of lifecycle rules"),
  UNENCRYPTED("stored unencrypted: the destination has not confirmed encryption"),
  NO_CHECKSUM("stored without their checksum, which the destination does not keep"),
  RETENTION_KEPT("whose replicas keep a retention that was removed here, or never set"),
  NOT_CURRENT("not current there: below one that was deleted here, or written there"),
  LOCK_KEPT("whose replicas keep a legal hold, or a longer or stricter retention");

  private final String description;

  Omission(String description) {
    this.description = description;
  }

  /** Its name in rows, metrics and the API. */
  public String reason() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** A phrase that follows a number of versions. */
  public String description() {
    return description;
  }
}
