package coffer.node.index;

import coffer.kms.ring.KeyRing;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.decision.MapView;
import coffer.node.index.log.LogPosition;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** An index whose calls the real decisions carry out, on rows in memory and without a log. */
public final class MemoryIndex {
  private MemoryIndex() {}

  /**
   * @param before gets each call first; the call is decided when its stage completes
   */
  public static ObjectIndex of(
      InstantSource clock, BooleanSupplier leads, Function<IndexCall, CompletionStage<?>> before) {
    return of(new MapView(), clock, leads, before);
  }

  /** The same on given rows. */
  public static ObjectIndex of(
      MapView view,
      InstantSource clock,
      BooleanSupplier leads,
      Function<IndexCall, CompletionStage<?>> before) {
    var index =
        new ReplicatedIndex(
            (group, call, deadline) ->
                before
                    .apply(call)
                    .thenApply(
                        passed -> {
                          synchronized (view) {
                            return carryOut(view, group, call, clock);
                          }
                        }),
            Map.of(),
            new BucketGroups("zone1-az1", Optional.empty(), false));
    return (ObjectIndex)
        Proxy.newProxyInstance(
            ObjectIndex.class.getClassLoader(),
            new Class<?>[] {ObjectIndex.class},
            (proxy, method, arguments) ->
                method.getName().equals("leads")
                    ? leads.getAsBoolean()
                    : method.invoke(index, arguments));
  }

  private static IndexReply carryOut(
      MapView view, String group, IndexCall call, InstantSource clock) {
    var now = clock.instant();
    return switch (call) {
      case IndexCall.ListBuckets list when !group.equals(BucketGroups.REGION) ->
          new IndexReply.Buckets(List.of());
      case IndexCall.Read read -> CallDecisions.read(view, read);
      case IndexCall.Write write ->
          view.apply(CallDecisions.decide(view, write, now, () -> Optional.of(now)));
    };
  }

  /** A key ring in these rows. */
  public static KeyRing keyRing(IndexRows rows) {
    var ring = new ReplicatedKeyRing(rows, true);
    ring.attach(
        (group, call, deadline) -> {
          var write = (IndexCall.Write) call;
          var decision =
              rows.read(view -> CallDecisions.decide(view, write, Instant.EPOCH, Optional::empty));
          rows.apply(new LogPosition(1, rows.applied().index() + 1), decision.changes().encode());
          return CompletableFuture.completedStage(decision.result());
        });
    return ring;
  }
}
