package coffer.node.cluster;

import coffer.node.index.IndexNode;
import coffer.node.peer.PeerHandler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The handler of {@code /membership/leave/<node>} and {@code /membership/remove/<node>}, for {@code
 * coffer decommission} of releases up to 0.3.0.
 */
public final class MembershipHandler implements PeerHandler {
  public static final String PATH = "/membership/";
  public static final String LEAVE = "leave/";
  public static final String REMOVE = "remove/";

  /** The status of a refusal to let a node leave. */
  public static final int OBJECTED = 409;

  private static final byte[] NOTHING = {};

  private final IndexNode index;

  private final Function<String, Optional<String>> objection;

  /**
   * @param objection why the node with an id must not leave, if so; may block
   */
  public MembershipHandler(IndexNode index, Function<String, Optional<String>> objection) {
    this.objection = objection;
    this.index = index;
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    var path = call.path();
    if (path.startsWith(LEAVE)) {
      return leave(path.substring(LEAVE.length()));
    }
    if (path.startsWith(REMOVE)) {
      return answered(index.memberChanges().removeLeaving(path.substring(REMOVE.length())));
    }
    return CompletableFuture.completedFuture(new Answer.Refused(404, "no such operation"));
  }

  private CompletionStage<Answer> leave(String nodeId) {
    return CompletableFuture.supplyAsync(() -> objection.apply(nodeId), Thread::startVirtualThread)
        .thenCompose(
            reason ->
                reason.isPresent()
                    ? CompletableFuture.completedStage(new Answer.Refused(OBJECTED, reason.get()))
                    : answered(index.memberChanges().leave(nodeId)));
  }

  private static CompletionStage<Answer> answered(CompletionStage<Boolean> done) {
    return done.thenApply(
        found ->
            found ? new Answer.Whole(NOTHING) : new Answer.Refused(404, "no node has that id"));
  }
}
