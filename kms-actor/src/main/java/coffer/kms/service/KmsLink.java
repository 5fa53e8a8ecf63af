package coffer.kms.service;

import java.util.concurrent.CompletionStage;

/**
 * The way that the answers of the key service take to its callers. In a real node it is direct. The
 * lab makes it slow, or lets it time out.
 */
public interface KmsLink {
  KmsLink DIRECT =
      new KmsLink() {
        @Override
        public <T> CompletionStage<T> deliver(CompletionStage<T> answer) {
          return answer;
        }
      };

  /** Returns the answer as the caller gets it. Never blocks. */
  <T> CompletionStage<T> deliver(CompletionStage<T> answer);
}
