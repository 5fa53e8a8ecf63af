package coffer.node.index;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexCodec;
import coffer.node.index.call.IndexReply;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.decision.Decision;
import coffer.node.index.decision.MapView;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ChosenGroupsCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The region and the group of objects, with the real decisions on rows in memory. */
public final class TwoGroups implements IndexCalls {
  public static final String ACCOUNT = "111122223333";

  /** The group of each call so far. */
  public final List<String> asked = new ArrayList<>();

  /** The groups that do not answer. */
  public final Set<String> silent = new HashSet<>();

  /** Gets the group before each call is decided. */
  public Consumer<String> before = _ -> {};

  private final Map<String, MapView> rows = new HashMap<>();

  /** A general purpose bucket of {@link #ACCOUNT}. */
  public static Bucket bucket(String name, int number) {
    return new Bucket(
        name,
        BucketKind.GENERAL_PURPOSE,
        Samples.id(number),
        ACCOUNT,
        "us-east-1",
        Optional.empty(),
        Optional.empty(),
        Samples.NOW,
        BucketConfiguration.INITIAL,
        1);
  }

  public MapView rows(String group) {
    return rows.computeIfAbsent(group, _ -> new MapView());
  }

  /** Lists the group of objects in the region's rows. */
  public void list(ChosenGroup.State state) {
    var group = ChosenGroup.planned(GroupDirectory.OBJECTS, new Scope.Region(), Set.of("n1"));
    var row = ChosenGroupsCodec.encode(ChosenGroups.NONE.with(group.with(state)).next());
    rows(BucketGroups.REGION)
        .apply(new Decision<>(new RowChanges().put(ChosenGroupsCodec.key(), row), true));
  }

  /** The index of a further node, which has no replica and has not heard of the second group. */
  public ObjectIndex gateway() {
    return gateway(this);
  }

  /** The same over other calls. */
  public static ObjectIndex gateway(IndexCalls calls) {
    return new ReplicatedIndex(
        calls, Map.of(), new BucketGroups("zone1-az1", Optional.empty(), false));
  }

  @Override
  public CompletionStage<IndexReply> call(String group, IndexCall call, Duration deadline) {
    asked.add(group);
    before.accept(group);
    try {
      if (silent.contains(group)) {
        throw new StoreException(Failure.UNAVAILABLE);
      }
      var view = rows(group);
      var reply =
          switch (call) {
            case IndexCall.Read read -> CallDecisions.read(view, read);
            case IndexCall.Write write ->
                view.apply(CallDecisions.decide(view, write, Samples.NOW, Optional::empty));
          };
      return CompletableFuture.completedStage(IndexCodec.decodeReply(IndexCodec.encode(reply)));
    } catch (StoreException refusal) {
      return CompletableFuture.failedStage(refusal);
    }
  }
}
