package coffer.node.cluster.trace;

import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.stage.StageFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The streams from other nodes for one trace, each read by a virtual thread until the call ends.
 * For one thread.
 */
final class Feeds {
  /** The least time between two attempts at one node. */
  private static final Duration RETRY = Duration.ofSeconds(2);

  private static final String SILENT = "it does not answer";

  private final AdminCall call;
  private final TraceFilter filter;
  private final Inbox inbox = new Inbox();
  private final Map<String, Attempt> attempts = new HashMap<>();

  private record Attempt(Thread reader, long begun) {}

  Feeds(AdminCall call, TraceFilter filter) {
    this.call = call;
    this.filter = filter;
  }

  /** Connects to those of the nodes that are new or were lost. Never blocks. */
  void follow(List<AdminNode> nodes) {
    long now = System.nanoTime();
    for (var node : nodes) {
      var last = attempts.get(node.id());
      if (last == null || (!last.reader().isAlive() && now - last.begun() >= RETRY.toNanos())) {
        attempts.put(node.id(), new Attempt(Thread.startVirtualThread(() -> read(node)), now));
      }
    }
  }

  private void read(AdminNode node) {
    var reason = SILENT;
    try {
      call.follow(node, TraceRoutes.TRACE, filter, event -> inbox.add(node.id(), event));
    } catch (RuntimeException failed) {
      reason = reason(failed);
    }
    inbox.add(node.id(), new TraceEvent.Untraced(node.id(), reason));
  }

  /** Why a call to a node has failed, as a clause that stays the same while the cause does. */
  static String reason(Throwable failed) {
    if (!(StageFailure.cause(failed) instanceof AdminException refused)) {
      return SILENT;
    }
    return refused.code().equals(AdminException.UNREACHABLE)
        ? SILENT
        : String.valueOf(refused.getMessage());
  }

  /** Whether each node has begun to send, or has failed to. */
  boolean haveBegun() {
    return attempts.keySet().stream().allMatch(inbox::knows);
  }

  void nameSilentNodes() {
    attempts.keySet().forEach(node -> inbox.addUnlessKnown(new TraceEvent.Untraced(node, SILENT)));
  }

  List<TraceEvent> take() {
    return inbox.take();
  }
}
