package coffer.http.auth;

import coffer.store.encryption.ObjectEncryption;
import java.util.Optional;

/**
 * What CreateSession has decided about encryption.
 *
 * @param setting from its headers; empty for the bucket's default at the time of each request
 * @param keyAuthorized whether the creator was found to be allowed to use the bucket's KMS key
 */
public record SessionEncryption(Optional<ObjectEncryption> setting, boolean keyAuthorized) {
  public static final SessionEncryption UNDECIDED = new SessionEncryption(Optional.empty(), false);
}
