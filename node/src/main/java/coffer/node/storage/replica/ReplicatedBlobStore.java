package coffer.node.storage.replica;

import coffer.kms.stage.Reason;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Placement.Plan;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.disk.ChunkLayout;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.disk.StandaloneBlobStore;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blob store of a cluster: each blob is replicated to several nodes, chosen by {@link
 * Placement}. While this node is the only member, it uses its own disk like {@link
 * StandaloneBlobStore}.
 */
public final class ReplicatedBlobStore implements BlobStore {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedBlobStore.class);

  private final LocalBlobs local;
  private final StandaloneBlobStore standalone;
  private final ChunkCalls calls;
  private final Members members;
  private final FileSupport files;
  private final DamageReports suspects;
  private final Stragglers stragglers = Stragglers.timed();

  /**
   * @param files the layouts of blobs that other nodes support
   * @param suspects receives reports of damaged replicas on this node's disk
   */
  public ReplicatedBlobStore(
      LocalBlobs local,
      ChunkCalls calls,
      Members members,
      FileSupport files,
      DamageReports suspects) {
    this.files = files;
    this.local = local;
    this.standalone = new StandaloneBlobStore(local);
    this.calls = calls;
    this.members = members;
    this.suspects = suspects;
  }

  @Override
  public BlobWriter begin(Scope scope, OptionalLong storedBytes) {
    var all = members.all();
    if (all.size() == 1 && isSelf(all.getFirst())) {
      return standalone.begin(scope, storedBytes);
    }
    // As for small objects, although other nodes may have room: the row has to be stored here too.
    requireRoom(0);
    var blobId = local.newBlobId(storedBytes, files.amongAll(all));
    return begin(scope, blobId, storedBytes, all);
  }

  @Override
  public BlobWriter restore(Scope scope, String blobId, long storedBytes) {
    var all = members.all();
    return all.size() == 1 && isSelf(all.getFirst())
        ? standalone.restore(scope, blobId, storedBytes)
        : begin(scope, blobId, OptionalLong.of(storedBytes), all);
  }

  private BlobWriter begin(Scope scope, String blobId, OptionalLong storedBytes, List<Member> all) {
    var plan = Placement.plan(scope, blobId, all);
    if (plan.targets().isEmpty()) {
      LOG.error("no known node can store a blob of {}", scope.id());
      throw new StoreException(Failure.UNAVAILABLE);
    }
    var spares = new ArrayList<>(plan.spares().stream().filter(this::usable).toList());
    var targets = available(plan, spares);
    var chunks =
        storedBytes.isPresent()
            ? OptionalInt.of(ChunkLayout.chunksFor(storedBytes.getAsLong()))
            : OptionalInt.empty();
    return new ReplicatedBlob(
        blobId,
        chunks,
        plan,
        targets,
        spares,
        member -> copy(member, blobId, storedBytes),
        stragglers);
  }

  /**
   * The planned targets, with replacements for unavailable ones. Without spares, unavailable
   * targets are left out if the rest make a quorum, and otherwise tried anyway.
   */
  private List<Member> available(Plan plan, List<Member> spares) {
    var targets = new ArrayList<>(plan.targets().stream().filter(this::usable).toList());
    for (var target : plan.targets()) {
      if (usable(target)) {
        continue;
      }
      if (!spares.isEmpty()) {
        var standIn = Placement.standIn(spares, target, targets);
        spares.remove(standIn);
        targets.add(standIn);
      } else if (targets.size() < plan.acks()
          || targets.stream().map(Member::zone).distinct().count() < plan.ackZones()) {
        targets.add(target);
      }
    }
    return targets;
  }

  private CopyWriter copy(Member member, String blobId, OptionalLong storedBytes) {
    return isSelf(member)
        ? new CopyWriter.Local(local.begin(blobId, storedBytes))
        : new CopyWriter.Remote(calls, member, blobId, storedBytes);
  }

  private boolean isSelf(Member member) {
    return Placement.same(member, members.self());
  }

  private boolean usable(Member member) {
    return isSelf(member) || calls.usable(member);
  }

  @Override
  public void requireRoom(long bytes) {
    standalone.requireRoom(bytes);
  }

  @Override
  public BlobReader open(Scope scope, String blobId) {
    var all = members.all();
    if (all.size() == 1 && isSelf(all.getFirst())) {
      return standalone.open(scope, blobId);
    }
    var self = members.self();
    var order = new ArrayList<>(Placement.readOrder(scope, blobId, all, self));
    if (order.isEmpty()) {
      throw new StoreException(Failure.UNAVAILABLE);
    }
    order.sort(Comparator.comparing(member -> !usable(member)));
    var targets = Placement.targets(scope, blobId, all);
    return new ReplicatedReader(blobId, order, targets, self, local, calls, suspects);
  }

  /** Nodes that are down collect the blobs as garbage later. */
  @Override
  public CompletionStage<Void> delete(Scope scope, List<String> blobIds) {
    var self = members.self();
    CompletionStage<Void> all = StorageFailures.translate(local.deleteAll(blobIds));
    for (var member : scope.among(members.all())) {
      if (!Placement.same(member, self) && calls.usable(member)) {
        var there =
            calls
                .delete(member, blobIds)
                .exceptionallyCompose(
                    failed -> {
                      LOG.debug(
                          "cannot delete blobs on node {}: {}", member.nodeId(), Reason.of(failed));
                      return CompletableFuture.completedFuture(null);
                    });
        all = all.thenCombine(there, (here, done) -> here);
      }
    }
    return all;
  }
}
