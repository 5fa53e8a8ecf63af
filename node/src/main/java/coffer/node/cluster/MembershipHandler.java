package coffer.node.cluster;

import coffer.node.index.IndexNode;
import coffer.node.peer.PeerHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The handler of {@code /membership/leave/<node>} and {@code /membership/remove/<node>}, for
 * operators.
 */
public final class MembershipHandler implements PeerHandler {
  public static final String PATH = "/membership/";
  public static final String LEAVE = "leave/";
  public static final String REMOVE = "remove/";
  private static final byte[] NOTHING = {};

  private final IndexNode index;

  public MembershipHandler(IndexNode index) {
    this.index = index;
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    var path = call.path();
    if (path.startsWith(LEAVE)) {
      return answered(index.leave(path.substring(LEAVE.length())));
    }
    if (path.startsWith(REMOVE)) {
      return answered(index.remove(path.substring(REMOVE.length())));
    }
    return CompletableFuture.completedFuture(new Answer.Refused(404, "no such operation"));
  }

  private static CompletionStage<Answer> answered(CompletionStage<Boolean> done) {
    return done.thenApply(
        found ->
            found ? new Answer.Whole(NOTHING) : new Answer.Refused(404, "no node has that id"));
  }
}
