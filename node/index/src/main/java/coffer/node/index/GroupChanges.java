package coffer.node.index;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.GroupDecisions;
import coffer.node.index.row.ChosenGroupsCodec;
import coffer.node.peer.placement.ChosenGroups;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The calls by which the groups on chosen nodes are formed and moved. Methods block. */
public final class GroupChanges {
  private final Map<String, IndexRows> rows;
  private final IndexCalls calls;
  private final Supplier<ChosenGroups> applied;

  GroupChanges(Map<String, IndexRows> rows, IndexCalls calls, Supplier<ChosenGroups> applied) {
    this.rows = rows;
    this.calls = calls;
    this.applied = applied;
  }

  /** The row as this node has it, which may be outdated. Never blocks. */
  public ChosenGroups known() {
    return applied.get();
  }

  /** The row with every change that was acknowledged before the call. */
  public ChosenGroups current() {
    catchUp(BucketGroups.REGION);
    return stored();
  }

  /** The row in this node's database, which the copy in memory follows a moment later. */
  ChosenGroups stored() {
    return own(BucketGroups.REGION).read(GroupDecisions::stored);
  }

  /**
   * Replaces the row.
   *
   * @param changed with the revision of the row that it was made from
   * @return false if the row has changed since
   */
  public boolean store(ChosenGroups changed) {
    var call = new IndexCall.StoreGroups(ChosenGroupsCodec.encode(changed.next()));
    return await(calls.call(BucketGroups.REGION, call, IndexReply.Flag.class)).value();
  }

  /** Returns once this node's replica has all that the leader had; fails after some seconds. */
  public void catchUp(String group) {
    await(RowCatchUp.of(Map.of(group, own(group)), calls));
  }

  /** Returns once all that the group's leader has appended so far is committed. */
  public void commit(String group) {
    await(RowCatchUp.afterNewEntry(group, rows, calls));
  }

  private IndexRows own(String group) {
    return Objects.requireNonNull(rows.get(group));
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
