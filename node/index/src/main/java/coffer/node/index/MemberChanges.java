package coffer.node.index;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.peer.Member;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The writes to the index by which nodes and zones enter and leave the cluster. */
public final class MemberChanges {
  private final IndexCalls calls;

  MemberChanges(IndexCalls calls) {
    this.calls = calls;
  }

  /** Writes this node's member row, as configured; returns the founder of its zone's group. */
  public CompletionStage<String> announce(Member self) {
    return calls
        .call(BucketGroups.REGION, Announcement.of(self), IndexReply.Announced.class)
        .thenApply(IndexReply.Announced::founder);
  }

  /** Marks a node as leaving; false when there is no such node. */
  public CompletionStage<Boolean> leave(String nodeId) {
    return changeMember(new IndexCall.Leave(nodeId));
  }

  /** Takes {@link #leave} back; false when there is no such node. */
  public CompletionStage<Boolean> stay(String nodeId) {
    return changeMember(new IndexCall.Stay(nodeId));
  }

  /** See {@link IndexCall.CloseZone}; false if it has a bucket. */
  public CompletionStage<Boolean> closeZone(String zone, boolean closed) {
    var call = new IndexCall.CloseZone(closed);
    return calls
        .call(BucketGroups.ofZone(zone), call, IndexReply.Flag.class)
        .thenApply(IndexReply.Flag::value);
  }

  /** Removes the row of a leaving node; false when there is no such node, or it is not leaving. */
  public CompletionStage<Boolean> removeLeaving(String nodeId) {
    return changeMember(new IndexCall.Remove(nodeId, Optional.of(true)));
  }

  /** Removes a node's row; false when there is no such node. */
  public CompletionStage<Boolean> remove(String nodeId) {
    return changeMember(new IndexCall.Remove(nodeId, Optional.empty()));
  }

  private CompletionStage<Boolean> changeMember(IndexCall.Write call) {
    return calls
        .call(BucketGroups.REGION, call, IndexReply.Flag.class)
        .thenApply(IndexReply.Flag::value);
  }
}
