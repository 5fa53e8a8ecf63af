package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Tells the fault of one version from an outage, where its error does not: a wrong signature, the
 * answer of a proxy, an internal error, a closed connection. Such a version would be tried for
 * ever, and enough of them would stop the rule. It is at fault if it fails again and again right
 * after the destination has taken another write. For one thread.
 */
final class FailureCount {
  /** The failures after which the destination is examined: about 15 seconds of them. */
  private static final int OF_SERVER_ERROR = 8;

  private static final int CONFIRMATIONS = 3;

  private int failures;
  private int confirmed;
  private long furthest;

  /**
   * @param arrived the bytes that the destination has; an upload that gets on is not stuck
   */
  boolean blamesVersion(RuntimeException failure, long arrived, BooleanSupplier isUp) {
    var patience = patience(failure);
    if (patience.isEmpty() || arrived > furthest) {
      furthest = Math.max(furthest, arrived);
      failures = 0;
      confirmed = 0;
      return false;
    }
    failures++;
    confirmed = failures > patience.getAsInt() && isUp.getAsBoolean() ? confirmed + 1 : 0;
    return confirmed == CONFIRMATIONS;
  }

  /** Empty if the failure says that a store is busy, full or out of reach of its nodes. */
  private static OptionalInt patience(RuntimeException failure) {
    return switch (failure) {
      case RemoteFailure remote when Set.of(0, 500, 502, 504).contains(remote.status()) ->
          OptionalInt.of(OF_SERVER_ERROR);
      case RemoteFailure remote
          when !remote.isPassing()
              && (remote.code().isEmpty() || remote.code().equals("SignatureDoesNotMatch")) ->
          OptionalInt.of(0);
      case RemoteFailure remote when Refusal.OF_THE_ATTEMPT.contains(remote.code()) ->
          OptionalInt.of(1);
      case StoreException own when own.failure() == Failure.INTERNAL ->
          OptionalInt.of(OF_SERVER_ERROR);
      case StartException _ -> OptionalInt.of(OF_SERVER_ERROR);
      default -> OptionalInt.empty();
    };
  }
}
