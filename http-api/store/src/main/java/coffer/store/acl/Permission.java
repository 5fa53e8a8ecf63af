package coffer.store.acl;

/** A permission that an ACL grants. */
public enum Permission {
  FULL_CONTROL,
  WRITE,
  WRITE_ACP,
  READ,
  READ_ACP;

  /** Whether a grant of this permission includes another one. */
  boolean includes(Permission asked) {
    return this == FULL_CONTROL || this == asked;
  }
}
