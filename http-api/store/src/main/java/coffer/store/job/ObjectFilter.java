package coffer.store.job;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The conditions of a generated manifest, all of which an object must meet. An empty value or list
 * is no condition; of a list, one element must match.
 *
 * @param replicationStatuses of {@code COMPLETED}, {@code FAILED}, {@code REPLICA} and {@code NONE}
 */
public record ObjectFilter(
    Optional<Instant> createdAfter,
    Optional<Instant> createdBefore,
    OptionalLong sizeGreaterThanBytes,
    OptionalLong sizeLessThanBytes,
    List<String> prefixes,
    List<String> suffixes,
    List<String> substrings,
    List<String> storageClasses,
    Optional<Boolean> eligibleForReplication,
    List<String> replicationStatuses,
    Optional<Encryption> encryption) {

  /** The kind of encryption, by the elements of the API. */
  public enum Kind {
    SSE_S3,
    SSE_KMS,
    DSSE_KMS,
    SSE_C,
    NOT_SSE
  }

  /**
   * A condition on the encryption.
   *
   * @param keyArn only with SSE-KMS and DSSE-KMS
   * @param bucketKey only with SSE-KMS
   */
  public record Encryption(Kind kind, Optional<String> keyArn, Optional<Boolean> bucketKey) {}
}
