package coffer.http.s3.access;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.policy.Principal;
import coffer.policy.Verdict;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The reason of an AccessDenied, as far as the caller may know it. As on AWS, only callers of the
 * account that owns the resource learn more than {@code Access Denied}. See the AWS page
 * "Troubleshoot access denied (403 Forbidden) errors in Amazon S3".
 *
 * @param words put together only for an error: a permitted request can pass a refusal on its way
 * @param explicit whether a Deny statement applies
 */
record Refusal(Supplier<String> words, boolean explicit) {
  /** A refusal that gives no reason. */
  static final Optional<Refusal> PLAIN =
      Optional.of(new Refusal(S3Error.AccessDenied::message, false));

  /**
   * Empty if the verdict allows the request.
   *
   * @param owner the account of the resource
   */
  static Optional<Refusal> of(Verdict verdict, String owner) {
    return switch (verdict) {
      case Verdict.Allowed allowed -> Optional.empty();
      case Verdict.Denied denied -> {
        var asked = denied.request();
        Supplier<String> words =
            () ->
                message(
                    asked.principal(), asked.action(), asked.resource(), owner, denied.reason());
        yield Optional.of(new Refusal(words, denied.explicit()));
      }
    };
  }

  static String message(
      Principal caller, String action, String resource, String owner, String reason) {
    return caller.hasAccount() && caller.account().equals(owner)
        ? "User: %s is not authorized to perform: %s on resource: \"%s\" %s"
            .formatted(caller.arn(), action, resource, reason)
        : S3Error.AccessDenied.message();
  }

  static Optional<Refusal> unless(boolean permitted) {
    return permitted ? Optional.empty() : PLAIN;
  }

  /** The refusal of a request that has to pass two checks; an explicit one comes first. */
  static Optional<Refusal> either(Optional<Refusal> first, Optional<Refusal> second) {
    return first
        .filter(Refusal::explicit)
        .or(() -> second.filter(Refusal::explicit))
        .or(() -> first)
        .or(() -> second);
  }

  /** Fails with AccessDenied if there is a refusal. */
  static void raise(Optional<Refusal> refusal) {
    if (refusal.isPresent()) {
      throw refusal.get().exception();
    }
  }

  S3Exception exception() {
    return new S3Exception(S3Error.AccessDenied, words.get());
  }
}
