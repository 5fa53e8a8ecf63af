package coffer.node.cluster.rotation;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** What the other nodes have answered about their root keys, and what follows from it. */
record PeerKeys(List<Peer> peers) {
  /** The timeout is enough for the first handshake of a JVM that starts on a busy machine. */
  static final PeerRoute<Nothing, KeyStanding> STANDING =
      new PeerRoute<>(
          PeerPath.ROOT_KEY,
          BodyCodec.EMPTY,
          BodyCodec.json(KeyStanding.class),
          Duration.ofSeconds(5));

  /** The answer of one node. */
  sealed interface Peer {
    String name();
  }

  record Known(String name, KeyStanding standing) implements Peer {}

  /** It is down, or refuses the question since it is starting. */
  record Silent(String name) implements Peer {}

  /** Asks all members but this node. Never fails. */
  static CompletableFuture<PeerKeys> ask(List<Member> members, String self, PeerCalls calls) {
    var others = members.stream().filter(member -> !member.nodeId().equals(self)).toList();
    return STANDING
        .askAll(calls, others, Nothing.NOTHING)
        .thenApply(
            replies ->
                new PeerKeys(
                    replies.map(
                        (node, standing) -> new Known(name(node), standing),
                        (node, _) -> new Silent(name(node)))));
  }

  private static String name(Member node) {
    return "node %s (%s:%d)".formatted(node.nodeId(), node.host(), node.port());
  }

  private Stream<Known> known() {
    return peers.stream().filter(Known.class::isInstance).map(Known.class::cast);
  }

  /** Whether every one of them has that key, and has come so far with it. */
  boolean allReach(String key, Stage stage) {
    return known().filter(peer -> peer.standing.reaches(key, stage)).count() == peers.size();
  }

  /** Whether all nodes have that key, as one that wraps under it has found before. */
  boolean allHave(String key) {
    return allReach(key, Stage.WAITING)
        || known().anyMatch(peer -> peer.standing.shared().equals(key));
  }

  /** The nodes that have been rotated to a key that this one lacks. */
  List<Known> ahead(RootKey own) {
    return known().filter(peer -> lacks(own, peer.standing.present())).toList();
  }

  /** Why a node with that key must not serve: another wraps under a key that it lacks. */
  Optional<String> refusal(RootKey own) {
    return known()
        .filter(peer -> lacks(own, peer.standing.shared()))
        .findFirst()
        .map(
            peer ->
                ("the cluster's root key was rotated to %s, and this node has %s. Run coffer"
                        + " root-key rotate here, with the key of %s as --new-key")
                    .formatted(peer.standing.present(), own.fingerprint(), peer.name));
  }

  private static boolean lacks(RootKey own, String fingerprint) {
    return own.all().stream().noneMatch(key -> key.fingerprint().equals(fingerprint));
  }
}
