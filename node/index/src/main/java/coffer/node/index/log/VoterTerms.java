package coffer.node.index.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A client that asks the other voters of a group for their terms. */
@FunctionalInterface
public interface VoterTerms {
  /** For a replica without peers. */
  VoterTerms NOBODY =
      (group, voter) ->
          CompletableFuture.failedFuture(new IllegalStateException("no peers to ask"));

  /**
   * The current term of a voter, at some time after the call; fails when the voter does not answer.
   *
   * @param voter the id of a {@link LogPeer}
   */
  CompletionStage<Long> ask(String group, String voter);
}
