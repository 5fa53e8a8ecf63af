package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import java.util.concurrent.CompletionStage;

/** Performs the operator's calls about webhooks and sites, once IAM has authorized them. */
@FunctionalInterface
public interface EventTargetHost {
  /** That of a service without a store. */
  EventTargetHost NONE =
      (operation, call) -> {
        throw new IamException(Code.InvalidAction, "This server has no S3, and so no targets.");
      };

  /** Fails with {@link IamException}. */
  CompletionStage<Fields> perform(String operation, IamCall call);
}
