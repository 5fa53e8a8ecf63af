package coffer.node.storage.replica;

import coffer.kms.stage.StageFailure;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.Placement;
import coffer.node.storage.BlobReader;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The reader of a replicated blob, which also triggers the repair of damaged replicas. */
final class ReplicatedReader implements BlobReader {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedReader.class);

  private final String blobId;
  private final List<Member> order;
  private final List<Member> targets;
  private final Member self;
  private final LocalBlobs local;
  private final ChunkCalls calls;
  private final DamageReports suspects;
  private final Set<Integer> bad = ConcurrentHashMap.newKeySet();

  /**
   * @param order the replicas in order of preference
   * @param targets the nodes that should have a replica
   */
  ReplicatedReader(
      String blobId,
      List<Member> order,
      List<Member> targets,
      Member self,
      LocalBlobs local,
      ChunkCalls calls,
      DamageReports suspects) {
    this.blobId = blobId;
    this.order = List.copyOf(order);
    this.targets = targets;
    this.self = self;
    this.local = local;
    this.calls = calls;
    this.suspects = suspects;
  }

  @Override
  public int copies() {
    return order.size();
  }

  @Override
  public CompletionStage<byte[]> read(int chunk, int copy, ReadTarget into) {
    var member = order.get(copy);
    return (isSelf(member) ? local.read(blobId, chunk, into) : calls.read(member, blobId, chunk))
        .exceptionallyCompose(
            failed -> CompletableFuture.failedFuture(error(copy, StageFailure.cause(failed))));
  }

  @Override
  public boolean readCached(long from, byte[] into, int length) {
    return isSelf(order.getFirst()) && local.readCached(blobId, from, into, length);
  }

  /**
   * Translates a failure. Missing and damaged replicas are recorded for {@link #proved}; other
   * failures may be temporary.
   */
  private StoreException error(int copy, Throwable failed) {
    return switch (failed) {
      case ChunkStoreException here ->
          switch (here.kind()) {
            case MISSING -> missing(copy);
            case DAMAGED -> damagedOnDisk(copy);
            case BUSY -> new StoreException(Failure.BUSY);
            case FULL, CLOSED, FAILED -> new StoreException(Failure.UNAVAILABLE);
          };
      case PeerException there when there.status() == ChunkPaths.MISSING -> missing(copy);
      case PeerException there when there.status() == ChunkPaths.DAMAGED -> damagedOnDisk(copy);
      case PeerException there when there.status() == ChunkPaths.BUSY ->
          new StoreException(Failure.BUSY);
      case PeerException there -> new StoreException(Failure.UNAVAILABLE);
      default -> StorageFailures.of(failed);
    };
  }

  private StoreException missing(int copy) {
    if (targets.stream().anyMatch(target -> Placement.same(target, order.get(copy)))) {
      bad.add(copy);
    }
    return StorageFailures.lost();
  }

  private StoreException damagedOnDisk(int copy) {
    bad.add(copy);
    return StorageFailures.lost();
  }

  @Override
  public void damaged(int copy) {
    LOG.warn("blob {}: the replica on node {} is damaged", blobId, order.get(copy).nodeId());
    bad.add(copy);
  }

  @Override
  public void proved(int copy) {
    if (bad.isEmpty()) {
      return;
    }
    var good = order.get(copy).nodeId();
    for (int suspect : List.copyOf(bad)) {
      if (suspect != copy && bad.remove(suspect)) {
        var member = order.get(suspect);
        if (isSelf(member)) {
          suspects.suspect(blobId, good);
        } else {
          calls.verify(member, blobId, good);
        }
      }
    }
  }

  private boolean isSelf(Member member) {
    return Placement.same(member, self);
  }
}
