package coffer.http.auth;

import coffer.store.encryption.ObjectEncryption;
import java.time.Instant;
import java.util.Optional;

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
 */
public record SessionTicket(
    String accessKeyId,
    String bucket,
    Mode mode,
    String principalArn,
    Optional<ObjectEncryption> encryption,
    Instant expires,
    boolean doubledSlash) {

  /** The permissions of a session. */
  public enum Mode {
    READ_ONLY,
    READ_WRITE,
    /**
     * A session created before its bucket, or by a caller that may only configure the bucket. It is
     * valid for CreateBucket and the bucket's configuration. Each request is authorized by the
     * creator's policies, as if signed with long-term credentials.
     */
    DECIDED_AT_USE
  }
}
