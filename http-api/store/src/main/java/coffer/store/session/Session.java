package coffer.store.session;

import java.time.Duration;
import java.util.List;

/**
 * What a bucket's actor knows of a session. It has no secret. Its components are sent between nodes
 * under their names.
 *
 * @param bucketId empty if the bucket did not exist yet
 * @param accessPoint the only one through which it is valid; empty for the bucket itself
 * @param account that of its creator
 * @param names the {@linkplain coffer.policy.BoundArn stored name} of its creator, followed by that
 *     of the user or role behind temporary credentials if that is another
 * @param mode {@code ReadOnly}, {@code ReadWrite} or {@code DecidedAtUse}
 * @param encryption the algorithm that it asked for; empty if it follows the bucket's default
 * @param keyArn the KMS key that it asked for, or empty
 * @param revocation the {@linkplain Revocations#latest latest} before its creator was authenticated
 */
public record Session(
    String accessKeyId,
    String bucketId,
    String accessPoint,
    String account,
    List<String> names,
    String mode,
    String encryption,
    String keyArn,
    long expiresMillis,
    long revocation) {
  /** The lifetime of a session, which cannot be extended. */
  public static final Duration LIFETIME = Duration.ofMinutes(5);

  public Session {
    names = List.copyOf(names);
  }
}
