package coffer.iam.operation;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the import of access keys asks of the store around it.
 *
 * @param operator the only account that may choose IDs, which all accounts share
 * @param configured whether an ID is that of the root user or of the configuration file
 * @param support completes if all nodes obey the policy and the expiration of a key
 */
public record KeyImportHost(
    String operator, Predicate<String> configured, Supplier<CompletionStage<Void>> support) {
  /** Lets no account import keys. */
  static final KeyImportHost NONE =
      new KeyImportHost("", id -> false, () -> CompletableFuture.completedStage(null));
}
