package coffer.store.identity;

import coffer.policy.CanonicalUser;

/**
 * The canonical user ID of an account in S3's XML documents: 64 hex digits, derived from the
 * account ID.
 */
public final class CanonicalId {
  private CanonicalId() {}

  public static String of(String account) {
    return CanonicalUser.idOf(account);
  }
}
