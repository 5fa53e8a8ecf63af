package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.client.copy.CopyHeaders;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * How a bucket in another store is made to encrypt a replica. A trial upload shows that before any
 * plaintext is sent. All calls block.
 */
final class SiteEncryption {
  static final Map<String, String> AES256 = Map.of(CopyHeaders.ENCRYPTION, "AES256");

  private final SiteBucket bucket;
  private final Semaphore trying = new Semaphore(1);
  private final Map<Map<String, String>, Choice> known = new HashMap<>();

  /**
   * @param isConfirmed whether the store has said that it encrypts with these headers
   */
  record Choice(Map<String, String> headers, boolean isConfirmed) {}

  SiteEncryption(SiteBucket bucket) {
    this.bucket = bucket;
  }

  /**
   * Whether a store has answered that it has no encryption, and not that its key service is down.
   */
  static boolean isUnsupported(RemoteFailure failed) {
    return failed.status() == 501 || failed.status() == 400 && failed.code().startsWith("Invalid");
  }

  static Refusal refusal(String what) {
    return new Refusal("DstNotEncrypted", what + ", and the site has --encryption required");
  }

  /**
   * The headers for a replica.
   *
   * @param kms those that name the replica key; empty for a version under SSE-S3
   * @throws Refusal if the site requires encryption, and does not confirm it
   */
  Map<String, String> headers(String key, Map<String, String> kms) {
    boolean isRequired = bucket.link().site().requiresEncryption();
    if (!kms.isEmpty() && !isRequired) {
      return kms;
    }
    var choice =
        Waits.holding(
            trying,
            1,
            () -> known.computeIfAbsent(kms, _ -> kms.isEmpty() ? choose(key) : tried(key, kms)));
    if (isRequired && !choice.isConfirmed()) {
      throw refusal("the destination does not encrypt");
    }
    return choice.headers();
  }

  /** Asks for SSE-S3, unless that would override the bucket's KMS key or be refused. */
  Choice choose(String key) {
    var byDefault = byDefault(key);
    if (byDefault.filter(algorithm -> algorithm.startsWith("aws:kms")).isPresent()) {
      return new Choice(Map.of(), true);
    }
    try {
      return tried(key, AES256);
    } catch (RemoteFailure failed) {
      if (!isUnsupported(failed) && byDefault.isEmpty()) {
        throw failed;
      }
      // If this fails too, the store has objected to something else than the header.
      return tried(key, Map.of());
    }
  }

  private Optional<String> byDefault(String key) {
    try {
      return bucket.tryUpload(key, Map.of()).encryption();
    } catch (RemoteFailure failed) {
      // A policy may demand the header.
      if (!failed.code().equals("AccessDenied")) {
        throw failed;
      }
      return Optional.empty();
    }
  }

  private Choice tried(String key, Map<String, String> headers) {
    return new Choice(headers, bucket.tryUpload(key, headers).encryption().isPresent());
  }

  /**
   * After a replica was not encrypted although that had been confirmed, the next one tries anew.
   */
  void doubt() {
    Waits.holding(trying, 1, () -> known.values().removeIf(Choice::isConfirmed));
  }
}
