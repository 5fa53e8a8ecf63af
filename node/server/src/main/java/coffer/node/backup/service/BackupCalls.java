package coffer.node.backup.service;

import coffer.audit.AuditSurvey;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.Rotation;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.service.NodeCall.Description;
import coffer.node.index.ObjectRestore;
import coffer.node.index.SavedIndex;
import coffer.node.index.StorePause;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.route.PeerReplies;
import coffer.node.runtime.Count;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.Pieces;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Carries out {@link NodeCall}s on a node. Calls about a group of which it has no replica are
 * passed on to a node that has one. Blocks.
 */
final class BackupCalls {
  private static final Duration TIMEOUT = BackupService.CALL.timeout();

  /** For a node that is known to be silent. It must not use up the hold's time. */
  private static final Duration SILENT_TIMEOUT = Duration.ofSeconds(3);

  private static final byte[] NOTHING = {};

  static final String WAY_OUT =
      "start the nodes that are down, or use coffer recover if they are permanently lost";
  private static final String NOT_WRITTEN = "the rows were not written";
  private static final String OVERTAKEN =
      "another command or a client has written to this cluster in the meantime: this restore has"
          + " stopped";

  private final BackupService.Dependencies node;
  private final GarbageHold hold;
  private final FrozenIndexes frozen;
  private final NodeSecrets secrets;
  private final KeyForBackups ownKey;
  private final RestoreMark mark;
  private final RestoredBuckets buckets;
  private final BackupSources search;
  private final GroupHolders groups;

  BackupCalls(BackupService.Dependencies node, GarbageHold hold) {
    this.node = node;
    this.hold = hold;
    frozen = new FrozenIndexes(node.data(), node.index().backup(), hold);
    groups = new GroupHolders(node.index()::directory, node.id(), node.others());
    secrets = new NodeSecrets(node.rootKey());
    ownKey = KeyForBackups.read(node.settings().rootKey(), node.data());
    mark = new RestoreMark(node.index().keyRing());
    buckets = new RestoredBuckets(node.index());
    var calls =
        node.others().map(others -> ChunkCalls.over(others.calls())).orElseGet(ChunkCalls::none);
    var view = node.index().view();
    search = new BackupSources(new Pieces(node.disk(), calls, view), view);
  }

  /** Frees the room of backups that ended without a word. */
  void dropAbandoned() throws IOException {
    frozen.dropAbandoned();
  }

  RestoredBlobs restoredBlobs() {
    return new RestoredBlobs(node.blobs(), node.disk(), search.view());
  }

  ChunkReads chunkReads() {
    return new ChunkReads(search);
  }

  /**
   * Carries out a call and returns the answer.
   *
   * @param restored what the caller is restoring
   * @param chunks what it is reading
   * @param forwarded whether another node sent the call
   * @throws IOException with a sentence for the operator
   */
  byte[] execute(byte[] received, RestoredBlobs restored, ChunkReads chunks, boolean forwarded)
      throws IOException {
    var call = NodeCall.Received.of(received);
    return switch (call.call()) {
      case NodeCall.Describe() -> NodeCall.JSON.writeValueAsBytes(describe());
      case NodeCall.Hold(var job, var here) -> {
        hold.renew(job);
        yield here ? NOTHING : broadcast(new NodeCall.Hold(job, true));
      }
      case NodeCall.Release(var job, var here) -> {
        hold.end(job);
        groups.release(job);
        frozen.release(job);

        yield here ? NOTHING : broadcast(new NodeCall.Release(job, true));
      }
      case NodeCall.Freeze(var job, var group)
          when isHere(group) && node.index().backup().awaitsReplacement(group) -> {
        if (forwarded) {
          throw new IOException("the index of " + group + " is damaged on this node too");
        }
        yield groups.forward(received, job, group);
      }
      case NodeCall.Freeze(var job, var group) when isHere(group) -> {
        hold.renew(job);
        try {
          await(node.index().backup().caughtUp(group));
        } catch (IOException behind) {
          // An index node that has been away may take hours to fetch the rows.
          if (forwarded || !groups.otherGroups().containsKey(group)) {
            throw behind;
          }
          yield groups.forward(received, job, group);
        }
        try {
          yield NodeCall.JSON.writeValueAsBytes(
              new NodeCall.Frozen(
                  frozen.freeze(job, group), secrets.recognition(), groups.otherGroups()));
        } catch (IOException failed) {
          // The flush before the checkpoint can start a compaction, which may be the first to meet
          // damage.
          if (forwarded || !node.index().backup().awaitsReplacement(group)) {
            throw failed;
          }
          yield groups.forward(received, job, group);
        }
      }
      case NodeCall.ListBlobs list when isSavedHere(list.job(), list.group()) ->
          NodeCall.JSON.writeValueAsBytes(frozen.listBlobs(list));
      case NodeCall.ReadFile(var job, var group, var name, var offset, var length)
          when isSavedHere(job, group) ->
          frozen.read(job, group, name, offset, length);
      case NodeCall.ReportDamage damage when isSavedHere(damage.job(), damage.group()) ->
          NodeCall.JSON.writeValueAsBytes(replace(damage));
      case NodeCall.ReportDamage damage ->
          passOn(received, forwarded, damage.job(), damage.group());
      case NodeCall.ListAuditLogs() -> {
        var survey = done(AuditSurvey.of(node.auditLogs().get()), "no answer");
        yield NodeCall.JSON.writeValueAsBytes(
            new NodeCall.AuditLogs(survey.best(), List.copyOf(survey.silent().keySet())));
      }
      case NodeCall.ReadAuditLog(var name, var log, var file, var offset, var length) -> {
        var holder = node.auditLogs().get().get(name);
        if (holder == null) {
          throw new IOException("node " + name + " has left the cluster");
        }
        yield done(holder.read(log, file, offset, length), "node " + name + " did not answer");
      }
      case NodeCall.Succeeded(var backup) -> {
        backup.save(node.index().keyRing());
        yield NOTHING;
      }
      case NodeCall.RowKey(var group, var rootKey) -> secrets.of(rootKey).rowKey(group);
      case NodeCall.AdoptObjects adopt ->
          NodeCall.JSON.writeValueAsBytes(buckets.adopt(adopt, node.settings()));
      case NodeCall.IsEmpty(var group) when isHere(group) -> {
        awaitIndex();
        yield new byte[] {(byte) (node.index().backup().isEmpty(group) ? 1 : 0)};
      }
      case NodeCall.FindRestore() -> {
        awaitIndex();
        var begun = mark.read();
        yield begun.isEmpty() ? NOTHING : NodeCall.JSON.writeValueAsBytes(begun.get());
      }
      case NodeCall.MarkRestore(var progress) -> {
        awaitIndex();
        if (!mark.admits(progress, node.index().backup().isEmpty(Manifest.REGION))) {
          throw new IOException(OVERTAKEN);
        }
        if (mark.read().isEmpty() && isChoosingIndexNodes()) {
          throw new IOException(
              "the index nodes are not ready yet: see coffer index status, and repeat the restore"
                  + " when they are; nothing was written");
        }
        yield changed(mark.write(progress));
      }
      case NodeCall.EndRestore() -> {
        awaitIndex();
        new StorePause(node.index().keyRing(), node.index().index()).begin("restore");
        yield changed(mark.remove());
      }
      case NodeCall.Freeze(var job, var group) -> passOn(received, forwarded, job, group);
      case NodeCall.ListBlobs list -> passOn(received, forwarded, list.job(), list.group());
      case NodeCall.ReadFile read -> passOn(received, forwarded, read.job(), read.group());
      case NodeCall.IsEmpty(var group) -> passOn(received, forwarded, "", group);
      case NodeCall.ReadChunks(var group, var wanted) -> chunks.read(groups.scope(group), wanted);
      case NodeCall.FindBlobs(var group, var blobs) -> search.find(groups.scope(group), blobs);
      case NodeCall.FileKey(var stored, var rootKey) -> secrets.of(rootKey).fileKey(stored);
      case NodeCall.Seal(var digest, var rootKey) ->
          NodeCall.JSON.writeValueAsBytes(secrets.of(rootKey).seal(digest));
      case NodeCall.WriteRows(var from, var to, var unbound) -> {
        var rows = call.bytes();
        boolean ofNames = SavedIndex.isNameBatch(rows);
        if (!ofNames) {
          requireDataTaken();
        }
        groups.requireOpen(to);
        var refused = refused(node.index().backup().restore(from, to, unbound, rows));
        if (ofNames && groups.scope(to) instanceof Scope.Region) {
          new RestoredRules(node.index()).mark(SavedIndex.bucketsIn(rows));
        }
        yield refused;
      }
      case NodeCall.HideObjects(var from, var to, var unbound) -> {
        requireDataTaken();
        done(node.index().backup().hide(from, to, unbound, call.bytes()), NOT_WRITTEN);
        yield NOTHING;
      }
      case NodeCall.RequireObjectRestore() -> NOTHING;
      case NodeCall.OpenBucket open ->
          NodeCall.JSON.writeValueAsBytes(buckets.open(open, call.bytes()));
      case NodeCall.EnsureKey key -> buckets.ensureKey(key, call.bytes());
      case NodeCall.PlanObjects(var from, var target, var ids) when isHere(target.group()) -> {
        awaitIndex();
        yield NodeCall.JSON.writeValueAsBytes(
            objects(from).plan(target, ids, call.bytes(), buckets.keys()));
      }
      case NodeCall.PlanObjects plan -> passOn(received, forwarded, "", plan.target().group());
      case NodeCall.WriteObjects(var from, var target, var ids) ->
          refused(objects(from).write(target, ids, call.bytes()));
      case NodeCall.WriteChunks(var group, var written) -> {
        restored.write(groups.scope(group), written, call.data());
        yield NOTHING;
      }
    };
  }

  /** Only once, since two nodes that are about to get a replica would call each other for ever. */
  private byte[] passOn(byte[] call, boolean forwarded, String job, String group)
      throws IOException {
    if (forwarded) {
      throw new IOException("this node has no replica of " + group);
    }
    return groups.forward(call, job, group);
  }

  private NodeCall.Replacement replace(NodeCall.ReportDamage damage) throws IOException {
    if (frozen.isIntact(damage)) {
      return NodeCall.Replacement.SAME_FILE;
    }
    // A member fetches the rows of another node, and a standalone node restarts from a mirror.
    boolean replicated = node.index().backup().reportDamage(damage.group(), damage.name());
    return replicated || node.mirrored().getAsBoolean()
        ? NodeCall.Replacement.OTHER_REPLICA
        : NodeCall.Replacement.NONE;
  }

  private boolean isChoosingIndexNodes() {
    return !node.index().chosenGroups().groups().stream().allMatch(ChosenGroup::isReady);
  }

  private void requireDataTaken() throws IOException {
    awaitIndex();
    if (!mark.takesData()) {
      throw new IOException(OVERTAKEN);
    }
  }

  private ObjectRestore objects(NodeCall.From from) {
    return node.index().backup().objects(from.group(), from.unbound());
  }

  private static byte[] refused(CompletionStage<Integer> written) throws IOException {
    return ByteBuffer.allocate(Integer.BYTES).putInt(done(written, NOT_WRITTEN)).array();
  }

  private Description describe() throws IOException {
    if (node.settings().rootKey() instanceof RootKeySource.Outside(var seal)) {
      // A backup depends on this version of the outside key for as long as it is kept.
      seal.renew();
    }
    var sealed = ownKey.addedTo(secrets.sealed(node.data(), node.credentials()));
    boolean exported =
        KeyExports.has(node.data(), node.index().keyRing(), node.rootKey().fingerprint());
    return new Description(
        node.cluster(),
        node.id(),
        node.zone(),
        groups.inOrderOfSaving(),
        node.others().isEmpty(),
        node.index().backup().unbound(),
        secrets.recognition(),
        sealed,
        secrets.earlier(),
        node.rootKey().rotation().stage() != Rotation.Stage.DONE,
        storage(search.view().map()),
        groups.otherGroups(),
        node.servedFolders().get(),
        true,
        ownKey.custody(sealed, exported));
  }

  /** How the blobs of general purpose buckets are stored. */
  private static String storage(ClusterMap map) {
    var region = new Scope.Region();
    int copies =
        map.layout(region)
            .map(layout -> layout.copies().width())
            .orElseGet(() -> Placement.copiesWanted(region, map.members()));
    var copied = Count.of(copies, "copy", "copies");
    return map.code(region)
        .map(code -> "shards of " + code + ", small ones as " + copied)
        .orElse(copied);
  }

  private void awaitIndex() throws IOException {
    await(node.index().caughtUp());
  }

  private static void await(CompletionStage<Void> caughtUp) throws IOException {
    try {
      done(caughtUp, "no answer");
    } catch (IOException | RuntimeException leaderless) {
      throw new IOException("a group of the index has no quorum: " + WAY_OUT, leaderless);
    }
  }

  private static byte[] changed(CompletionStage<Boolean> mark) throws IOException {
    if (!done(mark, "the progress of the restore could not be saved")) {
      throw new IOException("another command is restoring into this cluster");
    }
    return NOTHING;
  }

  private boolean isSavedHere(String job, String group) {
    return hasReplica(group) && !groups.isSavedElsewhere(job, group);
  }

  /** The replica of a node that takes up or gives up the role of an index node may lack any row. */
  private boolean isHere(String group) {
    return group.equals(GroupDirectory.OBJECTS) ? node.index().holds(group) : hasReplica(group);
  }

  private boolean hasReplica(String group) {
    return node.index().backup().groups().contains(group);
  }

  /** Nodes that are down delete nothing, and are told when they are back. */
  private byte[] broadcast(NodeCall call) throws IOException {
    if (node.others().isEmpty()) {
      return NOTHING;
    }
    var calls = node.others().get().calls();
    var byReach =
        node.others().get().members().others().stream()
            .collect(Collectors.partitioningBy(calls::reachable));
    var body = call.with(NOTHING);
    var asked = new ArrayList<CompletableFuture<PeerReplies<byte[]>>>();
    byReach.forEach(
        (reachable, nodes) ->
            asked.add(
                BackupService.CALL
                    .within(reachable ? TIMEOUT : SILENT_TIMEOUT)
                    .askAll(calls, nodes, body)));
    for (var replies : asked) {
      for (var failed : done(replies, "the other nodes did not answer").failures()) {
        if (failed.failure() instanceof PeerException.Refused refused) {
          throw new IOException(
              "node " + failed.node().nodeId() + " cannot take part: " + Reason.of(refused),
              refused);
        }
      }
    }
    return NOTHING;
  }

  static byte[] call(BackupService.Others others, Member member, byte[] body) throws IOException {
    return done(
        BackupService.CALL.ask(others.calls(), member, body),
        "node " + member.nodeId() + " did not answer");
  }

  /** Waits for a stage; unchecked failures keep their type. */
  static <T> T done(CompletionStage<T> stage, String otherwise) throws IOException {
    try {
      return stage.toCompletableFuture().get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() != null
          && StageFailure.cause(failed.getCause()) instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IOException(otherwise, failed);
    } catch (TimeoutException late) {
      throw new IOException(otherwise, late);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("the node is shutting down", stopping);
    }
  }
}
