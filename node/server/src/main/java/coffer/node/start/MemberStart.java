package coffer.node.start;

import coffer.kms.rootkey.RootKey;
import coffer.node.cluster.health.PeerLoads;
import coffer.node.cluster.health.StoredCopies;
import coffer.node.cluster.join.JoinReply;
import coffer.node.cluster.join.JoinServer;
import coffer.node.cluster.join.MissedRotation;
import coffer.node.cluster.join.RootKeyShare;
import coffer.node.cluster.recover.FenceWatch;
import coffer.node.cluster.recover.KeyErasure;
import coffer.node.cluster.recover.KeyWitness;
import coffer.node.cluster.recover.RecoveryHandler;
import coffer.node.cluster.recover.RemovalNotices;
import coffer.node.cluster.rotation.RotationWatch;
import coffer.node.config.ClusterSettings;
import coffer.node.folder.Ballast;
import coffer.node.folder.part.Part;
import coffer.node.index.IndexNode;
import coffer.node.peer.Members;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.write.MinRedundancy;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The opening of a member's store. The node first learns from the others whether it still belongs
 * to the cluster, and only then opens its logs: a fenced node must not vote.
 */
final class MemberStart {
  private final OpenedFolder folder;
  private final NodeRun run;
  private final StopOrder stops;
  private final ClusterAuthority authority;
  private final StoreOpening opening;
  private final PeerEndpoint peering;

  /** Opens the ports for other nodes. */
  private MemberStart(OpenedFolder folder) {
    this.folder = folder;
    run = folder.run();
    stops = run.stops();
    // Ratis needs the platform beans during the start, so they load in the background.
    CompletableFuture.runAsync(ManagementFactory::getPlatformMBeanServer, StartupFutures.ASIDE);
    authority = folder.openAuthority();
    folder
        .settings()
        .cluster()
        .flatMap(ClusterSettings::join)
        .ifPresent(
            join ->
                MissedRotation.catchUp(
                    authority, join, run.platform().ports().peers(), folder.wallClock()));
    opening = StoreOpening.begin(folder);
    peering = PeerEndpoint.start(folder, authority, opening.system().executionContext());
    stops.add("actor cluster", peering.zone());
    stops.add("calls between nodes", peering);
  }

  static OpenedStore open(OpenedFolder folder) {
    return new MemberStart(folder).openStore();
  }

  private OpenedStore openStore() {
    var rotation =
        new RotationWatch(
            folder.data(), folder.rootKey(), peering.calls(), folder.wallClock(), run.workers());
    enterCluster(rotation);
    var index =
        stops.add(
            "index",
            new Refill(folder.data(), folder.parts(), peering)
                .index(() -> opening.index(Optional.of(peering.indexSettings()))));
    var fenceWatch = fenceWatch(index);
    fenceWatch.requireMember(peering.others());

    var pacing = opening.pacing(new PeerLoads(index.view(), peering.calls()));
    var drives = stops.addHolderOfDrives("chunk store", opening.drives(pacing, () -> {}));
    var layouts = opening.layouts(index, drives, peering.calls(), peering.table()::state);
    var shares = NodeKeyShares.start(folder, index, drives);
    var quarantine = opening.quarantine(index, drives);
    var chunkCalls = ChunkCalls.over(peering.calls());
    var repair = MemberRepair.start(folder, peering, index, drives, chunkCalls, pacing);
    var blobs =
        opening.blobs(
            index,
            drives,
            chunkCalls,
            repair,
            new MinRedundancy(folder.settings().upkeep().minRedundancy()));
    peering.server().serve(index.responders());
    layouts.start(peering.server());
    var membership =
        stops.add("membership", MemberUpkeep.start(peering, index, run.workers().group()));

    stops.add("fence", fenceWatch.start(peering.routineCalls(), run.workers()));
    stops.add("rotation of the root key", rotation).start(index, run::restart);
    answerAboutMembers(index);
    peering.zone().startBuckets(index.index(), folder.wallClock());
    opening.protectFolder(index, drives, true);
    stops.addStep("ballast", new Ballast(folder.locked().homePath()).keep(run.workers())::stop);

    var role = new MemberRole(peering, index, authority, repair, membership, new SerialExecutor());
    // The node may have been elected again while its port waited for long transfers.
    stops.addStep(
        "new leadership",
        () -> {
          if (run.drain().tookLong()) {
            role.transferLeadership();
          }
        });
    var copies = StoredCopies.ofMember(index, drives, repair.copies(), peering.calls());
    return new OpenedStore(
        folder,
        opening.system(),
        index,
        peering.zone(),
        drives,
        blobs,
        layouts,
        copies,
        quarantine,
        pacing,
        shares,
        role);
  }

  /**
   * Finds the other nodes, and fails unless they admit this one. A new node becomes a member here,
   * and takes over the drives of the node that it replaces.
   */
  private void enterCluster(RotationWatch rotation) {
    peering.server().serve(rotation.responder());
    peering.server().serve(EssentialSettings.of(folder.settings()).responder());
    peering.findOthers(run::restart, run.workers());
    // The others are asked about the root key while the fence is checked.
    var admission = rotation.admission();
    peering.requireAdmitted();
    admission.run();

    var joining = new Joining(folder.settings(), folder.data(), folder.fence(), peering);
    if (folder.joined().isPresent()) {
      JoinTrial.run(folder, peering, opening.system());
      joining.becomeMember();
    }
    peering.keepPlace();
    joining.adoptDrives();
    joining.predecessors().forEach(id -> folder.secrets().eraseOf(id, folder.rootKey()));
  }

  private FenceWatch fenceWatch(IndexNode index) {
    var rootKey = folder.rootKey();
    var erasure =
        new KeyErasure(
            folder.data().path(),
            folder.settings().rootKey(),
            rootKey.fingerprint(),
            () -> folder.secrets().eraseAll(rootKey));
    return new FenceWatch(folder.fence(), index, peering.calls(), erasure, run::restart);
  }

  /** Answers nodes that join, that were removed, and that recover a lost quorum. */
  private void answerAboutMembers(IndexNode index) {
    var server = peering.server();
    var fence = folder.fence();
    var members = index.members().orElseThrow();
    var rootKeys = folder.rootKey().all().stream().map(RootKey::fingerprint).toList();
    server.serve(new KeyWitness(fence, rootKeys).responder());
    server.serve(
        new RemovalNotices(
                fence::ids,
                id -> members.byId(id).isPresent(),
                index::lacksMember,
                () -> index.replicas().getFirst().rows().applied().index(),
                rootKeys)
            .responder());
    server.serve(
        new RecoveryHandler(index, Part.LOG.in(folder.data().path()), fence, run::restart)
            .responders());
    server.serve(
        new JoinServer(
                folder.data().clusterId(),
                folder.rootKey(),
                authority,
                () -> joinReply(members),
                folder.wallClock())
            .responder());
  }

  private JoinReply joinReply(Members members) {
    return new JoinReply(
        authority.certificate(),
        authority.exportKey(),
        RootKeyShare.of(folder.settings().rootKey(), folder.data().path()),
        folder.secrets().savedCredentials(),
        members.all());
  }
}
