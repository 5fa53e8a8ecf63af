package coffer.node.cluster.status;

import coffer.kms.stage.Reason;
import coffer.kms.stage.StageFailure;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The monitor of the other nodes' reachability. It logs once that a node does not answer, and once
 * that it answers again, so that failed calls need not be logged. Safe for use by several threads.
 */
public final class Reachability {
  private static final Logger LOG = LoggerFactory.getLogger(Reachability.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Members members;
  private final PeerCalls calls;
  private final String path;
  private final BiConsumer<String, byte[]> answers;
  private final Consumer<String> silences;
  private final Set<String> asked = new HashSet<>();
  private final Set<String> reached = new HashSet<>();
  private final Set<String> silent = new HashSet<>();

  /**
   * @param path a path that every node answers
   * @param answers receives the id and the answer of each node
   * @param silences receives the id of a node each time that it does not answer
   */
  public Reachability(
      Members members,
      PeerCalls calls,
      String path,
      BiConsumer<String, byte[]> answers,
      Consumer<String> silences) {
    this.silences = silences;
    this.members = members;
    this.calls = calls;
    this.path = path;
    this.answers = answers;
  }

  /** Calls every other node without a pending call. Never blocks. */
  public void check() {
    var all = members.all();
    var self = members.self().nodeId();
    forgetOthersThan(all.stream().map(Member::nodeId).toList());
    for (var member : all) {
      if (!member.nodeId().equals(self) && begin(member)) {
        calls
            .call(member, path, new byte[0], TIMEOUT)
            .thenAccept(answer -> answers.accept(member.nodeId(), answer))
            .whenComplete((done, failure) -> ended(member, failure));
      }
    }
  }

  private synchronized void forgetOthersThan(java.util.Collection<String> ids) {
    reached.retainAll(ids);
    silent.retainAll(ids);
  }

  private synchronized boolean begin(Member member) {
    return asked.add(member.nodeId());
  }

  private synchronized void ended(Member member, @Nullable Throwable failure) {
    var id = member.nodeId();
    asked.remove(id);
    if (failure == null) {
      reached.add(id);
      if (silent.remove(id)) {
        LOG.info("node {} answers again", describe(member));
      }
    } else {
      reached.remove(id);
      silences.accept(id);
      if (silent.add(id)) {
        var cause = StageFailure.cause(failure);
        LOG.warn(
            "node {} does not answer and will be avoided: {}", describe(member), Reason.of(cause));
      }
    }
  }

  private static String describe(Member member) {
    return member.zone()
        + "/"
        + member.nodeId().substring(0, Math.min(8, member.nodeId().length()))
        + " at "
        + member.host()
        + ":"
        + member.port();
  }

  /** Number of other nodes that answered the last call. */
  public synchronized int reached() {
    return reached.size();
  }
}
