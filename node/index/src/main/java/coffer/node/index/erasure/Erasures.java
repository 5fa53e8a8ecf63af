package coffer.node.index.erasure;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.OptimisticWrites;
import coffer.kms.ring.RowCodec;
import coffer.node.index.record.ErasureScope;
import coffer.node.peer.placement.ClusterView;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The requests for erasure, and how far each member has come. Both are rows of the key ring, so
 * they are also known of a node that is down. Never blocks.
 */
public final class Erasures {
  private static final String PROGRESS = "erased/";
  private static final int ATTEMPTS_MAX = 8;
  private static final RowCodec<Progress> CODEC = new RowCodec<>(Progress.class);

  private final KeyRing ring;
  private final ClusterView view;
  private final OptimisticWrites writes;

  /**
   * A node that has not finished.
   *
   * @param node its id
   * @param waitsFor what holds it up; empty if it has named nothing
   */
  public record Pending(String node, String waitsFor) {}

  /**
   * The state of all requests; part of the cluster's status.
   *
   * @param requested the number of requests so far
   * @param requestedAt the time of the last, in ms since 1970
   * @param done whether all members have carried out all requests
   */
  public record Status(long requested, long requestedAt, boolean done, List<Pending> pending) {}

  /** The numbers of the last requests that a node has carried out, in each scope. */
  record Progress(long keys, long rows, String waitsFor) {}

  public Erasures(KeyRing ring, ClusterView view) {
    this.ring = ring;
    this.view = view;
    writes =
        new OptimisticWrites(
            ring::write, ATTEMPTS_MAX, System::nanoTime, _ -> new StoreException(Failure.BUSY));
  }

  /**
   * Asks all nodes to erase every row that has been deleted or replaced so far.
   *
   * @return the number of the request, once that is durable
   */
  public CompletionStage<Long> requestPurge() {
    return writes
        .run(
            () -> requested(ErasureScope.ROWS),
            last -> List.of(ErasureScope.ROWS.request(last, Instant.now())))
        .thenApply(last -> last + 1);
  }

  /** The members that have yet to carry out a {@link #requestPurge}. */
  public List<Pending> pendingPurge(long number) {
    return pending(0, number);
  }

  /** Empty before the first request. */
  public Optional<Status> status() {
    long keys = requested(ErasureScope.KEYS);
    long rows = requested(ErasureScope.ROWS);
    if (keys + rows == 0) {
      return Optional.empty();
    }
    long at =
        Math.max(ErasureScope.KEYS.requestedMillis(ring), ErasureScope.ROWS.requestedMillis(ring));
    var pending = pending(keys, rows);
    return Optional.of(new Status(keys + rows, at, pending.isEmpty(), pending));
  }

  private List<Pending> pending(long keys, long rows) {
    var pending = new ArrayList<Pending>();
    for (var member : view.all()) {
      var progress = progress(ring.read(PROGRESS + member.nodeId()));
      if (progress.keys() < keys || progress.rows() < rows) {
        pending.add(new Pending(member.nodeId(), progress.waitsFor()));
      }
    }
    return pending;
  }

  long requested(ErasureScope scope) {
    return scope.requested(ring);
  }

  /** Stores this node's progress, unless the key ring has it. */
  CompletionStage<?> publish(Progress own) {
    var id = PROGRESS + view.self().nodeId();
    return writes.run(
        () -> ring.read(id),
        row ->
            progress(row).equals(own)
                ? List.of()
                : List.of(
                    new KeyRing.Write(
                        id, row.map(KeyRing.Row::version).orElse(0L), CODEC.encode(own))));
  }

  private static Progress progress(Optional<KeyRing.Row> row) {
    return row.map(found -> CODEC.decode(found.value())).orElse(new Progress(0, 0, ""));
  }
}
