package coffer.http.wire;

import coffer.policy.Principal;
import coffer.policy.Steps;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a request that only its handling reveals, for the access log and traces. Written
 * by any thread; {@link #IGNORED} keeps nothing.
 */
public final class RequestFacts {
  /** For requests that nobody asks about. */
  public static final RequestFacts IGNORED = new RequestFacts();

  /**
   * A bucket with access logs.
   *
   * @param loggingXml the configuration of the logs
   */
  public record LoggedBucket(String name, String account, String loggingXml) {}

  /**
   * The outcome for one key of a request that deletes several.
   *
   * @param status the one that DeleteObject would have answered
   * @param error the code; empty if there is no such object now
   */
  public record DeletedKey(
      String key, Optional<String> versionId, int status, Optional<String> error) {}

  private volatile @Nullable String operation;
  private volatile @Nullable Principal requester;
  private volatile @Nullable String bucketAccount;
  private volatile @Nullable LoggedBucket logged;
  private volatile @Nullable String error;
  private volatile @Nullable String formSignature;
  private volatile List<DeletedKey> deleted = List.of();
  private final AtomicLong policySteps = new AtomicLong();

  /** Adds the work of one evaluation of policies. */
  public void evaluated(Steps steps) {
    if (this != IGNORED) {
      policySteps.addAndGet(steps.taken());
    }
  }

  /** The work of all evaluations so far. */
  public long policySteps() {
    return policySteps.get();
  }

  /**
   * @param name the name in the S3 API, or the service
   */
  public void operation(String name) {
    if (this != IGNORED) {
      operation = name;
    }
  }

  /** Records the version of a signature in the fields of a form: {@code SigV2} or {@code SigV4}. */
  public void formSignature(String version) {
    if (this != IGNORED) {
      formSignature = version;
    }
  }

  /** Records who has signed the request. */
  public void requester(Principal principal) {
    if (this != IGNORED) {
      requester = principal;
    }
  }

  /**
   * Records the bucket of the request.
   *
   * @param loggingXml the configuration of its access logs, if it has one
   */
  public void bucket(String name, String account, Optional<String> loggingXml) {
    if (this != IGNORED) {
      if (loggingXml.isPresent()) {
        logged = new LoggedBucket(name, account, loggingXml.get());
      }
      bucketAccount = account;
    }
  }

  /** Records the keys of a request that deletes several. */
  public void deleted(List<DeletedKey> keys) {
    if (this != IGNORED) {
      deleted = List.copyOf(keys);
    }
  }

  /** Records the code of the error that is the answer. */
  public void error(String code) {
    if (this != IGNORED) {
      error = code;
    }
  }

  public Optional<String> formSignature() {
    return Optional.ofNullable(formSignature);
  }

  public Optional<String> operation() {
    return Optional.ofNullable(operation);
  }

  /** Who signed the request; empty for an unsigned or a refused one. */
  public Optional<Principal> requester() {
    return Optional.ofNullable(requester);
  }

  /** The account that owns the bucket; empty if the bucket was not looked up. */
  public Optional<String> bucketAccount() {
    return Optional.ofNullable(bucketAccount);
  }

  /** The bucket, if it has access logs. */
  public Optional<LoggedBucket> logged() {
    return Optional.ofNullable(logged);
  }

  public List<DeletedKey> deleted() {
    return deleted;
  }

  public Optional<String> error() {
    return Optional.ofNullable(error);
  }
}
