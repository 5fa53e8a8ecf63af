package coffer.kms.key;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Knows the data that must stay readable, and whose keys therefore cannot be destroyed. */
@FunctionalInterface
public interface KeyHolds {
  /** For a key service without objects. */
  KeyHolds NONE = _ -> CompletableFuture.completedStage(Optional.empty());

  /** A key is needed by a version in compliance mode. Others may need it for longer. */
  record Hold(String keyArn, Instant until) {
    /** Names no object, since the key's owner may have no access to its bucket. */
    public String reason() {
      return "%s is needed by an object version that is locked in compliance mode until %s."
          .formatted(keyArn, until);
    }
  }

  /** Finds a hold on any of the keys. Fails if it cannot rule one out. Never blocks. */
  CompletionStage<Optional<Hold>> find(Set<String> keyArns);
}
