package coffer.node.upgrade;

import coffer.node.cluster.report.LevelStatus;
import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerReply;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The check that a node does not begin to run this release in a cluster of one that is too old. It
 * asks the nodes that are running. Those that start later are refused by the {@link
 * coffer.node.peer.PeerGate}.
 */
public final class PeerReleases {
  /** The timeout is enough for the first handshake of a JVM that starts on a busy machine. */
  private static final PeerRoute<Nothing, Release> RELEASE =
      new PeerRoute<>(
          PeerPath.STATUS, BodyCodec.EMPTY, BodyCodec.json(Release.class), Duration.ofSeconds(10));

  /** The part of a node's status that tells its release. The first releases lack it. */
  private record Release(@Nullable LevelStatus level) {}

  private PeerReleases() {}

  /**
   * Blocks.
   *
   * @param advice a sentence for the operator, without its full stop
   * @throws StartException naming a node that this one cannot work with
   */
  public static void requireSupported(List<Member> others, PeerCalls calls, String advice) {
    for (var reply : RELEASE.askAll(calls, others, Nothing.NOTHING).join().all()) {
      if (reply instanceof PeerReply.Answered<Release>(var node, var release)) {
        var objection = objection(node, release.level());
        if (objection.isPresent()) {
          throw new StartException(objection.get() + ". " + advice);
        }
      }
    }
  }

  private static Optional<String> objection(Member other, @Nullable LevelStatus level) {
    int oldest = FeatureLevel.OLDEST.number();
    var node = "node " + other.label();
    if (level == null || level.release() < oldest) {
      return Optional.of(node + " runs a release before 0.5.0, which this one cannot work with");
    }
    // Such a node would still admit an older one that returns.
    return level.release() == oldest && level.cluster() < oldest
        ? Optional.of(
            "%s runs 0.5.0, but the cluster is still at feature level %d"
                .formatted(node, level.cluster()))
        : Optional.empty();
  }
}
