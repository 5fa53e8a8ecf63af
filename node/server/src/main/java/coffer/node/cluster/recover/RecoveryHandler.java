package coffer.node.cluster.recover;

import coffer.node.cluster.status.StatusPage;
import coffer.node.index.IndexNode;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.raft.ForcedQuorum;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.placement.ChosenGroup;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A survivor's side of {@link QuorumRecovery}. Bodies are JSON. */
public final class RecoveryHandler implements PeerHandler {
  public static final String PATH = "/recover/";

  /** Answers with a {@link Survivor}. */
  static final String HOLDINGS = "holdings";

  /** Takes a list of node ids, and answers with a list of {@link LayoutLoss}es. */
  static final String LOSS = "loss";

  /** Takes a list of ids for the {@link Fence}. */
  static final String FENCE = "fence";

  /** Takes a list of {@link NewQuorum}s, and restarts the node. */
  static final String FORM = "form";

  private static final Logger LOG = LoggerFactory.getLogger(RecoveryHandler.class);
  private static final Answer DONE = new Answer.Whole(new byte[0]);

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

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.supplyAsync(() -> answer(call), Thread::startVirtualThread);
  }

  private Answer answer(Call call) {
    try {
      return switch (call.path()) {
        case HOLDINGS ->
            new Answer.Whole(StatusPage.json(holdings()).getBytes(StandardCharsets.UTF_8));
        case LOSS -> {
          var lost = Set.copyOf(List.of(StatusPage.parse(call.body(), String[].class)));
          var losses = LayoutLoss.of(index.view().map(), lost);
          yield new Answer.Whole(StatusPage.json(losses).getBytes(StandardCharsets.UTF_8));
        }
        case FENCE -> {
          fence.add(List.of(StatusPage.parse(call.body(), String[].class)));
          yield DONE;
        }
        case FORM -> form(List.of(StatusPage.parse(call.body(), NewQuorum[].class)));
        default -> new Answer.Refused(404, "no such step");
      };
    } catch (IOException | RuntimeException failed) {
      LOG.warn("the step \"{}\" of a recovery failed: {}", call.path(), Reason.of(failed));
      return new Answer.Refused(503, "the step failed");
    }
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

  private Answer form(List<NewQuorum> quorums) throws IOException {
    for (var quorum : quorums) {
      ForcedQuorum.request(logs, quorum.group, quorum.term, quorum.members);
      LOG.warn("coffer recover makes this node the only voter of {}", quorum.group);
    }
    // The server finishes calls in progress before it closes.
    Thread.startVirtualThread(restart);
    return DONE;
  }
}
