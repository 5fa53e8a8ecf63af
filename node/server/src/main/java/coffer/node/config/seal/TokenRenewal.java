package coffer.node.config.seal;

import coffer.kms.rootkey.RootKeyException;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The renewal of a Vault token, which expires however often it is used. A failure is only logged:
 * the token works until then, and an agent may replace it. Thread-safe.
 */
final class TokenRenewal {
  private static final Logger LOG = LoggerFactory.getLogger(TokenRenewal.class);

  /** The answer for tokens without a lease or without renewal, such as root and batch tokens. */
  private static final int NOT_RENEWABLE = 400;

  private static final Duration AFTER_REFUSAL = Duration.ofHours(1);

  private final VaultClient vault;
  private final LongSupplier nanos;
  private String token = "";
  private long dueNanos;

  TokenRenewal(VaultClient vault, LongSupplier nanos) {
    this.vault = vault;
    this.nanos = nanos;
  }

  /** Renews a token when it is first seen, and again after a quarter of its lease. Blocks. */
  synchronized void renewIfDue() {
    try {
      var present = vault.token().read();
      long now = nanos.getAsLong();
      if (!present.equals(token) || now - dueNanos >= 0) {
        dueNanos = now + renew().toNanos();
        token = present;
      }
    } catch (RootKeyException failed) {
      warn(": " + Reason.of(failed));
    }
  }

  /** Returns the time until the next renewal. */
  private Duration renew() {
    var answer = vault.post("auth/token/renew-self", Map.of());
    if (answer.isSuccess()) {
      return Duration.ofSeconds(answer.body().path("auth").path("lease_duration").asInt())
          .dividedBy(4);
    }
    if (answer.status() != NOT_RENEWABLE) {
      warn(", with status " + answer.status() + VaultClient.reason(answer));
    }
    return AFTER_REFUSAL;
  }

  private void warn(String reason) {
    LOG.warn("the renewal of the Vault token of {} failed{}", vault.token().source(), reason);
  }
}
