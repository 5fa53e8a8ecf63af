package coffer.iam.directory;

import coffer.iam.record.AccountUse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What the management of accounts asks of the store around it. Stages fail with IamException. */
public interface AccountHost {
  /** A store of one node, without buckets. */
  AccountHost ALONE =
      new AccountHost() {

        @Override
        public CompletionStage<Optional<String>> anyProperty(String account) {
          return CompletableFuture.completedStage(Optional.empty());
        }
      };

  /** Completes if the store can enforce a quota of the account as exactly as it promises. */
  default CompletionStage<Void> requireExactQuota(String account) {
    return CompletableFuture.completedStage(null);
  }

  /**
   * Names something that an account owns, such as {@code the bucket photos}. Fails unless it is
   * certain that there is nothing.
   */
  CompletionStage<Optional<String>> anyProperty(String account);

  /** What an account stores; empty where that is not known. Never blocks. */
  default Optional<AccountUse> use(String account) {
    return Optional.empty();
  }
}
