package coffer.node.cluster;

import coffer.fixture.FreePorts;
import coffer.node.bucket.BucketActor;
import coffer.node.index.ObjectIndex;
import coffer.node.peer.HttpPeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerNode;
import coffer.node.peer.PeerServer;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketEncryption;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.SseAlgorithm;
import coffer.worker.Workers;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;

/** A node with only a Pekko cluster; its buckets contain the name of the node that serves them. */
final class ZoneNode implements AutoCloseable {
  static final ZoneCluster.Pace FAST =
      new ZoneCluster.Pace(Duration.ofMillis(100), Duration.ofMillis(20));
  static final Instant CREATED = Instant.parse("2026-11-21T10:11:12.123456789Z");

  final Set<String> removed = ConcurrentHashMap.newKeySet();
  final Member member;
  final NodeTls tls;
  final ZoneCluster cluster;
  final PeerServer server;
  final HttpPeerCalls calls;

  ZoneNode(ClusterAuthority authority, String nodeId) throws IOException {
    this(authority, PeerNode.member(nodeId, FreePorts.inARow(3)));
  }

  ZoneNode(ClusterAuthority authority, Member member) throws IOException {
    this(authority, member, BucketActor.IDLE_MAX);
  }

  ZoneNode(ClusterAuthority authority, Member member, Duration bucketIdle) throws IOException {
    this.member = member;
    tls =
        new NodeTls(
            authority,
            new NodeName(PeerNode.CLUSTER, member.zone(), member.nodeId()),
            List.of(member.host()));
    // All zones have the same name here, so that they differ only in their certificates.
    cluster =
        ZoneCluster.start(
            PeerNode.ZONE,
            member.host(),
            member.arteryPort(),
            tls,
            new PeerGate(_ -> false, removed::contains, _ -> false),
            Runnable::run);
    server = PeerServer.bind(PeerNetwork.SOCKETS, tls, PeerGate.OPEN, member.host(), member.port());
    calls = new HttpPeerCalls(PeerNetwork.SOCKETS, tls);
    cluster.startBuckets(new ZoneSystem.Buckets(index(), Clock.systemUTC(), bucketIdle));
  }

  void joinZone(List<Member> zone) {
    cluster.joinZone(server, calls, new Fixed(member, zone), new Workers(), FAST);
  }

  ActorSystem<Void> system() {
    return cluster.current().orElseThrow().system();
  }

  long rejoins(RejoinReason reason) {
    return cluster.rejoins().getOrDefault(reason.label(), 0L);
  }

  record Fixed(Member self, List<Member> all) implements Members {}

  /** Forms a cluster with only this node. */
  void joinSelf() {
    var joined = Cluster.get(system());
    joined.manager().tell(Join.create(joined.selfMember().address()));
  }

  private ObjectIndex index() {
    return (ObjectIndex)
        Proxy.newProxyInstance(
            ObjectIndex.class.getClassLoader(),
            new Class<?>[] {ObjectIndex.class},
            (proxy, method, arguments) -> {
              if (!method.getName().equals("findBucket")) {
                return CompletableFuture.failedFuture(new StoreException(Failure.BUSY));
              }
              return CompletableFuture.completedFuture(
                  Optional.of(bucket((String) arguments[0], member.nodeId())));
            });
  }

  /** A bucket in which every field has a value. */
  static Bucket bucket(String name, String nodeId) {
    return new Bucket(
            name,
            BucketKind.DIRECTORY,
            "0123456789abcdef0123456789abcdef",
            "123456789012",
            nodeId,
            Optional.of(PeerNode.ZONE),
            Optional.of("AvailabilityZone"),
            CREATED,
            BucketConfiguration.of(
                new BucketEncryption(
                    SseAlgorithm.AWS_KMS,
                    Optional.of("alias/x"),
                    true,
                    Optional.of("arn:aws:kms:x"))),
            Long.MAX_VALUE)
        .withPolicy(Optional.of("{\"Statement\":[]}"));
  }

  @Override
  public void close() {
    calls.close();
    server.close();
    cluster.close();
  }
}
