package coffer.node.cluster.recover;

import coffer.node.index.IndexNode;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.raft.ForcedQuorum;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A survivor's side of {@link QuorumRecovery}. */
public final class RecoveryHandler {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(20);
  private static final BodyCodec<List<String>> IDS = BodyCodec.jsonList(String.class);

  static final PeerRoute<Nothing, Survivor> HOLDINGS =
      new PeerRoute<>(
          PeerPath.RECOVERY_HOLDINGS,
          BodyCodec.EMPTY,
          BodyCodec.json(Survivor.class),
          Duration.ofSeconds(5));

  /** Asks what is lost without the nodes with these ids. */
  static final PeerRoute<List<String>, List<LayoutLoss>> LOSS =
      new PeerRoute<>(
          PeerPath.RECOVERY_LOSS, IDS, BodyCodec.jsonList(LayoutLoss.class), STEP_TIMEOUT);

  /** Adds ids to the {@link Fence}. */
  static final PeerRoute<List<String>, Nothing> FENCE =
      new PeerRoute<>(PeerPath.RECOVERY_FENCE, IDS, BodyCodec.EMPTY, STEP_TIMEOUT);

  /** Restarts the node as the only voter of some groups. */
  static final PeerRoute<List<NewQuorum>, Nothing> FORM =
      new PeerRoute<>(
          PeerPath.RECOVERY_FORM,
          BodyCodec.jsonList(NewQuorum.class),
          BodyCodec.EMPTY,
          STEP_TIMEOUT);

  private static final Logger LOG = LoggerFactory.getLogger(RecoveryHandler.class);

  /** See {@link ForcedQuorum#request}. */
  record NewQuorum(String group, long term, LogMembers members) {}

  private final IndexNode index;
  private final Path logs;
  private final Fence fence;
  private final Runnable restart;

  /**
   * @param logs the folder of the index's logs
   * @param restart may block
   */
  public RecoveryHandler(IndexNode index, Path logs, Fence fence, Runnable restart) {
    this.index = index;
    this.logs = logs;
    this.fence = fence;
    this.restart = restart;
  }

  public List<Responder> responders() {
    return List.of(
        step(HOLDINGS, (_, _) -> holdings()),
        step(LOSS, (_, lost) -> LayoutLoss.of(index.view().map(), Set.copyOf(lost))),
        step(
            FENCE,
            (_, ids) -> {
              fence.add(ids);
              return Nothing.NOTHING;
            }),
        step(FORM, (_, quorums) -> form(quorums)));
  }

  /** The last part of the route's path. */
  static String nameOf(PeerRoute<?, ?> step) {
    var path = step.path().text();
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private static <Q, A> Responder step(PeerRoute<Q, A> route, PeerRoute.Handler<Q, A> handler) {
    return route
        .answerBlocking(handler)
        .refusingFailures(
            failure -> {
              LOG.warn(
                  "the step \"{}\" of a recovery failed: {}", nameOf(route), Reason.of(failure));
              return PeerRefusal.UNAVAILABLE.because("the step failed");
            });
  }

  private Survivor holdings() {
    var members = index.members().orElseThrow();
    var self = members.self().raftPeer();
    var replicas =
        index.replicas().stream()
            .map(
                each -> {
                  var log = each.log();
                  var tail = log.tail(each.rows().applied());
                  boolean leads =
                      log.leadership().leader()
                          && Survivor.hearsQuorum(self, tail.voters(), log.silences());
                  return new Survivor.Replica(
                      each.group(), leads, tail, log.doubts().rolledBack().contains(self));
                })
            .toList();
    var chosen =
        index.chosenGroups().groups().stream()
            .filter(ChosenGroup::isReady)
            .map(Survivor.Chosen::of)
            .toList();
    return new Survivor(members.self(), members.all(), replicas, fence.ids(), chosen);
  }

  private Nothing form(List<NewQuorum> quorums) throws IOException {
    for (var quorum : quorums) {
      ForcedQuorum.request(logs, quorum.group, quorum.term, quorum.members);
      LOG.warn("coffer recover makes this node the only voter of {}", quorum.group);
    }
    // The server finishes calls in progress before it closes.
    Thread.startVirtualThread(restart);
    return Nothing.NOTHING;
  }
}
