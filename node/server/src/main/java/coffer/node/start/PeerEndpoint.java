package coffer.node.start;

import coffer.node.cluster.ZoneActors;
import coffer.node.cluster.discovery.Discovery;
import coffer.node.cluster.discovery.Greetings;
import coffer.node.cluster.presence.PeerTable;
import coffer.node.cluster.recover.Fence;
import coffer.node.cluster.report.ReportRoutes;
import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.DataFolder.Place;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.part.Part;
import coffer.node.index.Announcement;
import coffer.node.index.IndexNode;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.RaftTransport;
import coffer.node.index.log.raft.RatisServer;
import coffer.node.peer.AddressBook;
import coffer.node.peer.HttpPeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerServer;
import coffer.node.peer.RevocableTls;
import coffer.node.peer.RoutineCalls;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.LevelCalls;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.worker.Workers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;

/**
 * The endpoint of a node towards the others: its certificate, the port for their calls, its calls
 * to them, and its announcement to the cluster.
 */
final class PeerEndpoint implements AutoCloseable {
  private static final Duration ANNOUNCED_MAX =
      Duration.ofMillis(Long.getLong("coffer.peers.wait.ms", 60_000));
  private static final Duration CALL_MAX = Duration.ofSeconds(2);

  /** What an operator can do when the region's group does not answer. */
  static final String NO_QUORUM =
      "it has no quorum. Start the nodes that are down; if most are permanently lost, run coffer"
          + " recover";

  private static final String ANY_PORT = ":0";

  private final DataFolder folder;
  private final Fence fence;
  private final long keptLogBytes;
  private final NodeTls tls;
  private final PeerNetwork network;
  private final ZoneActors zone;
  private final HttpPeerCalls calls;
  private final PeerServer server;
  private final PeerTable table = new PeerTable(System::nanoTime);
  private final AddressBook book;
  private final ClusterLevel level = new ClusterLevel();
  private final PeerGate gate;
  private final Greetings greetings;
  private final Discovery discovery;
  private volatile Member self;

  /** Only the thread of the start uses it. */
  private Place place;

  private PeerEndpoint(
      OpenedFolder opened, ClusterAuthority authority, AddressBook book, Executor requests) {
    var settings = opened.settings();
    var ports = opened.run().platform().ports();
    this.book = book;
    folder = opened.data();
    fence = opened.fence();
    keptLogBytes = settings.upkeep().keptLogBytes();
    network = ports.peers();
    gate = new PeerGate(fence::shutsOut, book.rosters()::excludes, level::isOutdated);

    var kept = folder.place();
    var address = address(settings, kept);
    var host = address.getHostString();
    int port = address.getPort();
    tls =
        new NodeTls(
            authority,
            new NodeName(folder.clusterId(), settings.zone(), folder.nodeId()),
            List.of(host));
    var url = (settings.tls() ? "https://" : "http://") + settings.host() + ":" + settings.port();
    self =
        new Member(
            folder.nodeId(),
            settings.zone(),
            host,
            port,
            raftPeer(folder),
            Member.State.ACTIVE,
            url);
    book.found(self);
    boolean founds = opened.joined().isEmpty();
    place =
        new Place(
            host,
            port,
            kept.map(Place::foundsRegion).orElse(founds),
            kept.map(Place::foundsZone).orElse(founds));

    zone = ports.openZone(settings.zone(), host, port + 2, tls, gate, requests);
    try {
      server = PeerServer.bind(network, tls, gate, host, port);
    } catch (IOException failed) {
      zone.close();
      throw ListenFailure.of(host, port, failed);
    }
    calls = new HttpPeerCalls(network, tls, gate, opened.run().workers());
    greetings = new Greetings(self, book, calls, network, tls);
    // A node that has just joined knows the members, and needs no contact to find them.
    var contact =
        settings.cluster().flatMap(ClusterSettings::join).filter(_ -> opened.joined().isEmpty());
    discovery = new Discovery(greetings, book, contact);
  }

  /**
   * Opens the port between nodes, and that of the zone's actor cluster.
   *
   * @param requests the threads of requests
   */
  static PeerEndpoint start(OpenedFolder opened, ClusterAuthority authority, Executor requests) {
    var folder = opened.data();
    var book = new AddressBook(opened.joined().orElseGet(folder::peers));
    if (folder.place().isEmpty()
        && opened.joined().isEmpty()
        && !book.listed().isEmpty()
        && book.byId(folder.nodeId()).isEmpty()) {
      throw new StartException(
          "the data folder %s has not finished joining its cluster: start it with --join again"
              .formatted(folder.path()));
    }
    var peering = new PeerEndpoint(opened, authority, book, requests);
    peering.server.serve(opened.fence().responder());
    // Before the index runs: a member that was refused for its release must be seen upgraded.
    peering.server.serve(LevelCalls.responders());
    peering.server.serve(peering.greetings.responder());
    return peering;
  }

  /**
   * Finds the other nodes, and keeps in touch with them from now on. Blocks.
   *
   * @throws StartException if this node runs elsewhere
   */
  void findOthers(Runnable restart, Workers workers) {
    discovery.enter(folder.place().map(this::selfAt).filter(former -> !former.sharesAddress(self)));
    keepMembers();
    discovery.start(restart, routineCalls(), workers);
  }

  /** Returns a new schedule for one task. */
  RoutineCalls routineCalls() {
    return new RoutineCalls(node -> calls.reachable(node) && table.isLinked(node.nodeId()));
  }

  /** What this node knows of the others. It is empty until the node's health has started. */
  PeerTable table() {
    return table;
  }

  private Member selfAt(Place at) {
    return new Member(
        self.nodeId(),
        self.zone(),
        at.host(),
        at.port(),
        self.raftPeer(),
        self.state(),
        self.url());
  }

  /** See {@link Discovery#isAccepted}. */
  boolean isAccepted() {
    return discovery.isAccepted();
  }

  /** See {@link Greetings#runs}. */
  boolean runs(Member other) {
    return greetings.runs(other);
  }

  /** Stores this node's address, which is the last step of a join. */
  void keepPlace() {
    folder.save(place);
  }

  private static String raftPeer(DataFolder folder) {
    try {
      return RatisServer.peerId(raft(folder));
    } catch (IOException failed) {
      throw new StartException("cannot store the Raft peer id: " + Reason.of(failed));
    }
  }

  private static Path raft(DataFolder folder) {
    return Part.LOG.in(folder.path());
  }

  /**
   * Announces this node to the cluster, and learns whether it founds its zone's group. Nothing is
   * placed on it, and no group waits for it, until it announces itself again as ready.
   */
  void announce() {
    String founder;
    try {
      founder =
          StartupFutures.on(
              Announcement.send(calls, self.in(Member.State.JOINING), others(), ANNOUNCED_MAX)
                  .toCompletableFuture());
    } catch (StoreException refused) {
      throw new StartException(
          "the cluster has not admitted this node: "
              + (refused.failure() == Failure.UNAVAILABLE ? NO_QUORUM : refused.getMessage()));
    }
    place = new Place(place.host(), place.port(), false, founder.equals(self.nodeId()));
  }

  /**
   * Learns who is fenced, before this node's logs run. Blocks.
   *
   * @throws StartException if it is fenced itself
   */
  void requireAdmitted() {
    fence.learnFrom(others(), calls, self);
    fence.requireAdmitted();
  }

  boolean isFenced(Member member) {
    return fence.shutsOut(member.nodeId());
  }

  List<Member> others() {
    return book.members().stream()
        .filter(member -> !member.nodeId().equals(folder.nodeId()))
        .toList();
  }

  private List<Member> ofZone() {
    return others().stream().filter(member -> member.zone().equals(self.zone())).toList();
  }

  boolean othersInZone() {
    return !ofZone().isEmpty();
  }

  /** Whether another node of the zone has started, or does so within a minute. Blocks. */
  boolean zoneAnswers() {
    long deadline = System.nanoTime() + ANNOUNCED_MAX.toNanos();
    while (System.nanoTime() - deadline < 0) {
      for (var member : ofZone()) {
        if (succeeds(ReportRoutes.PLAIN.within(CALL_MAX).ask(calls, member, Nothing.NOTHING))) {
          return true;
        }
      }
      LockSupport.parkNanos(CALL_MAX.toNanos() / 4);
    }
    return false;
  }

  /**
   * Whether both groups of this node work without it within a minute; then the others hold all that
   * it has acknowledged. Blocks.
   */
  boolean othersHaveQuorum() {
    return succeeds(Announcement.awaitQuorums(calls, self.zone(), others(), ANNOUNCED_MAX));
  }

  /** As {@link #othersHaveQuorum}, for the region's group alone. */
  boolean othersHaveRegionQuorum() {
    return succeeds(Announcement.awaitRegionQuorum(calls, others(), ANNOUNCED_MAX));
  }

  /** As {@link Announcement#awaitIndexNodes}; empty without a quorum within a minute. Blocks. */
  Optional<Boolean> indexNodesTakeBuckets() {
    return Announcement.awaitIndexNodes(calls, others(), ANNOUNCED_MAX)
        .handle((ready, _) -> Optional.ofNullable(ready))
        .toCompletableFuture()
        .join();
  }

  private static boolean succeeds(CompletionStage<?> stage) {
    return stage.handle((answer, failure) -> failure == null).toCompletableFuture().join();
  }

  /** Deletes the logs and the Raft peer id. */
  void forgetReplicas() throws IOException {
    stopFounding();
    RatisServer.forget(raft(folder));
  }

  /**
   * Call before a log is deleted, since a founder without it would form the group a second time.
   */
  void stopFounding() {
    place = new Place(place.host(), place.port(), false, false);
    folder.save(place);
  }

  /** Announces a new Raft peer id, so that the leaders add this node as a new replica. */
  void announceNewReplicas() {
    var joined = place;
    self = withRaftPeer(self, raftPeer(folder));
    announce();
    place = joined;
  }

  private static Member withRaftPeer(Member node, String raftPeer) {
    return new Member(
        node.nodeId(), node.zone(), node.host(), node.port(), raftPeer, node.state(), node.url());
  }

  /**
   * Completes this node's URL, once it listens.
   *
   * @return false when the port was known before
   */
  boolean listensAt(int port) {
    var url = self.url();
    if (!url.endsWith(ANY_PORT)) {
      return false;
    }
    self = self.at(url.substring(0, url.length() - ANY_PORT.length()) + ":" + port);
    return true;
  }

  /** Stores the members, for starts at which the index is not available. */
  void keepMembers() {
    folder.save(book.members());
  }

  IndexNode.Cluster indexSettings() {
    var transport =
        new RaftTransport(
            new InetSocketAddress(self.host(), self.raftPort()),
            RevocableTls.ofMembers(tls, gate),
            peer -> book.byRaftPeer(peer).map(at -> new LogPeer(peer, at.host(), at.raftPort())),
            network);
    return new IndexNode.Cluster(
        transport,
        calls,
        self,
        book,
        level,
        place.foundsRegion(),
        place.foundsZone(),
        keptLogBytes);
  }

  ZoneActors zone() {
    return zone;
  }

  PeerNetwork network() {
    return network;
  }

  HttpPeerCalls calls() {
    return calls;
  }

  PeerServer server() {
    return server;
  }

  NodeTls tls() {
    return tls;
  }

  Member self() {
    return self;
  }

  /** Closes the calls and the port, but not the actor cluster, which the node closes. */
  @Override
  public void close() {
    discovery.close();
    server.close();
    calls.close();
  }

  /** The first of the node's cluster ports, unresolved. */
  static InetSocketAddress address(NodeConfiguration settings, Optional<Place> kept) {
    var host =
        settings.cluster().map(given -> given.host()).or(() -> kept.map(Place::host)).orElseThrow();
    int port =
        settings
            .cluster()
            .map(given -> given.port().orElse(kept.map(Place::port).orElse(given.portOrDefault())))
            .orElseGet(() -> kept.orElseThrow().port());
    return InetSocketAddress.createUnresolved(host, port);
  }
}
