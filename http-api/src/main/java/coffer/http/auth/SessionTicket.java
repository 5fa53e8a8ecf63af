package coffer.http.auth;

import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The encrypted content of a session token: all data that a node needs to accept it without a
 * look-up. Clients can neither read nor modify it.
 *
 * @param accessKeyId the access key ID of the session; the token is only valid together with it
 * @param bucket the name of the only bucket, or access point, that the session is valid for
 * @param principalArn the creator of the session, as {@link Caller#reference}
 * @param encryption the encryption settings from the headers of CreateSession; if empty, the
 *     bucket's current default applies to each request
 * @param doubledSlash whether the client inserts {@linkplain DoubledSlash a superfluous slash}
 *     before each key
 * @param revocation the latest before its creator was authenticated; see {@link
 *     coffer.store.session.Revocations}
 */
public record SessionTicket(
    String accessKeyId,
    String bucket,
    Mode mode,
    String principalArn,
    Optional<ObjectEncryption> encryption,
    Instant expires,
    boolean doubledSlash,
    long revocation) {

  /** A ticket from before the first revocation. */
  public SessionTicket(
      String accessKeyId,
      String bucket,
      Mode mode,
      String principalArn,
      Optional<ObjectEncryption> encryption,
      Instant expires,
      boolean doubledSlash) {
    this(accessKeyId, bucket, mode, principalArn, encryption, expires, doubledSlash, 0);
  }

  /**
   * Begins the access key ID of a session whose creator was authorized for the bucket's KMS key. No
   * other ID has the digit 1. A field would not do: release 0.5.0 refuses a ticket with more.
   */
  static final String WITH_KEY = "ASIA1";

  /** The time of CreateSession. */
  Instant issued() {
    return expires.minus(SessionTickets.LIFETIME);
  }

  /**
   * The KMS key that the session was authorized for, if that was in this bucket. The name of an
   * access point or of a deleted bucket may have come to mean another key.
   */
  Optional<String> authorizedKey(Bucket of) {
    return accessKeyId.startsWith(WITH_KEY)
            && bucket.equals(of.name())
            && !of.created().isAfter(issued())
        ? of.encryption().pinnedKeyArn()
        : Optional.empty();
  }

  /** The permissions of a session. */
  public enum Mode {
    READ_ONLY,
    READ_WRITE,
    /**
     * A session created before its bucket, or by a caller that may only configure the bucket. It is
     * valid for CreateBucket and the bucket's configuration. Each request is authorized by the
     * creator's policies, as if signed with long-term credentials.
     */
    DECIDED_AT_USE;

    /** What the creator must be allowed to do with the bucket's KMS key. */
    public Set<String> keyActions() {
      return this == READ_ONLY
          ? Set.of("kms:Decrypt")
          : Set.of("kms:GenerateDataKey", "kms:Decrypt");
    }
  }
}
