package coffer.node.start;

import coffer.kms.rootkey.RootKey;
import coffer.node.backup.service.GarbageHold;
import coffer.node.cluster.join.JoinReply;
import coffer.node.cluster.join.JoinServer;
import coffer.node.cluster.join.MissedRotation;
import coffer.node.cluster.join.RootKeyShare;
import coffer.node.cluster.recover.Fence;
import coffer.node.cluster.recover.FenceWatch;
import coffer.node.cluster.recover.KeyErasure;
import coffer.node.cluster.recover.KeyWitness;
import coffer.node.cluster.recover.RecoveryHandler;
import coffer.node.cluster.recover.RemovalNotices;
import coffer.node.cluster.rotation.RotationWatch;
import coffer.node.config.ClusterSettings;
import coffer.node.folder.part.Part;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.tls.ClusterAuthority;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The start of a cluster's node. */
final class MemberStart {
  private MemberStart() {}

  /**
   * @param taken the members of the cluster that the node has just joined, if so
   * @param stopWith registers started services, to be stopped in reverse order
   */
  static NodeComponents start(
      OpenedFolder opened,
      Fence fence,
      Optional<List<Member>> taken,
      BiConsumer<String, AutoCloseable> stopWith) {
    // Ratis needs the platform beans during the start, so load them in the background.
    CompletableFuture.runAsync(ManagementFactory::getPlatformMBeanServer, StartupFutures.ASIDE);
    var folder = opened.folder();
    var clock = opened.clock();
    var restart = opened.restart();
    var authority = opened.authority();
    opened
        .settings()
        .cluster()
        .flatMap(ClusterSettings::join)
        .ifPresent(join -> MissedRotation.catchUp(authority, join, clock));
    var system = LocalActorSystem.start(opened.settings().zone());
    stopWith.accept("actor system", () -> LocalActorSystem.stop(system));
    var peering =
        PeerEndpoint.start(
            opened.settings(),
            folder,
            fence,
            authority,
            taken,
            system.executionContext(),
            opened.workers());
    stopWith.accept("actor cluster", peering.cluster());
    stopWith.accept("calls between nodes", peering);
    var rotation =
        new RotationWatch(folder, opened.rootKey(), peering.calls(), clock, opened.workers());
    peering.server().serve(rotation.responder());
    peering.server().serve(EssentialSettings.of(opened.settings()).responder());
    peering.findOthers(restart, opened.workers());
    var admission = rotation.admission();
    peering.requireAdmitted();
    admission.run();
    var joining = new Joining(opened.settings(), folder, fence, peering);
    if (taken.isPresent()) {
      JoinTrial.run(opened, peering, system);
      joining.becomeMember();
    }
    peering.keepPlace();
    joining.adoptDrives();
    joining.predecessors().forEach(id -> opened.secrets().eraseOf(id, opened.rootKey()));
    var index =
        new Refill(folder, opened.parts(), peering)
            .index(() -> opened.index(system, Optional.of(peering.indexSettings())));
    stopWith.accept("index", index);
    var erasure =
        new KeyErasure(
            folder.path(),
            opened.settings().rootKey(),
            opened.rootKey().fingerprint(),
            () -> opened.secrets().eraseAll(opened.rootKey()));
    var fenceWatch = new FenceWatch(fence, index, peering.calls(), erasure, restart);
    fenceWatch.requireMember(peering.others());
    var disk = opened.drives(system, false, () -> {});
    stopWith.accept("chunk store", disk);
    var layouts = opened.layouts(index, disk, peering.calls(), peering.table()::state);
    stopWith.accept("layouts", layouts);
    var shares = NodeKeyShares.start(opened, index, disk, stopWith);
    var others = ClusterServices.start(peering, index, disk, layouts, opened);
    stopWith.accept("membership", others);
    stopWith.accept("fence", fenceWatch.start(peering.routineCalls(), opened.workers()));
    stopWith.accept("rotation of the root key", rotation);
    rotation.start(index, restart);
    var server = peering.server();
    var rootKeys = opened.rootKey().all().stream().map(RootKey::fingerprint).toList();
    server.serve(new KeyWitness(fence, rootKeys).responder());
    server.serve(
        new RemovalNotices(
                fence::ids,
                id -> others.members().byId(id).isPresent(),
                index::lacksMember,
                () -> index.replicas().getFirst().rows().applied().index(),
                rootKeys)
            .responder());
    server.serve(
        new RecoveryHandler(index, Part.LOG.in(folder.path()), fence, restart).responders());
    server.serve(
        new JoinServer(
                folder.clusterId(),
                opened.rootKey(),
                authority,
                () -> joinReply(opened, authority, index),
                clock)
            .responder());
    peering.cluster().startBuckets(index.index(), clock);
    return new NodeComponents(
        system,
        peering.cluster(),
        index,
        disk,
        others.blobs(),
        Optional.of(authority),
        Optional.of(others),
        Optional.empty(),
        layouts,
        shares,
        new GarbageHold(),
        opened.time(),
        opened.workers());
  }

  private static JoinReply joinReply(
      OpenedFolder opened, ClusterAuthority authority, IndexNode index) {
    var settings = opened.settings();
    var folder = opened.folder();
    return new JoinReply(
        authority.certificate(),
        authority.exportKey(),
        RootKeyShare.of(settings.rootKey(), folder.path()),
        opened.secrets().savedCredentials(),
        index.members().map(Members::all).orElse(List.of()));
  }
}
