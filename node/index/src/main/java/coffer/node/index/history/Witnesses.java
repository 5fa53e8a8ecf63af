package coffer.node.index.history;

import java.util.concurrent.CompletableFuture;

/** The other replicas of a group, by Raft peer id. */
interface Witnesses {
  /** The outcome of an inquiry. */
  sealed interface Reply {}

  record Given(Testimony testimony) implements Reply {}

  /** Why there is no testimony. */
  enum Absent implements Reply {
    /** Its node is opening the index. */
    STARTING,
    /** One of the two cannot read its log or rows. */
    UNABLE,
    /** Its node took the call, and did not answer in time. */
    SLOW,
    SILENT
  }

  /** Whether it is the present replica of another member. */
  boolean has(String peer);

  /**
   * Whether its node has answered calls ever since this was last asked, as far as is known without
   * a call.
   */
  boolean answers(String peer);

  /** Completes within seconds, and never fails. */
  CompletableFuture<Reply> ask(String peer, Inquiry inquiry);
}
