package coffer.node.start;

import coffer.audit.AuditQuery;
import coffer.audit.AuditSource;
import coffer.audit.AuditStep;
import coffer.node.cluster.status.StatusPage;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The searches in the audit logs of other nodes, and the answers to theirs. Nodes of earlier
 * releases do not answer.
 */
final class AuditCalls implements PeerHandler {
  static final String PATH = "/audit";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final AuditSource own;
  private final Members members;
  private final PeerCalls calls;

  /** A question, exchanged as JSON. */
  record Question(AuditQuery query, String from) {}

  AuditCalls(AuditSource own, Members members, PeerCalls calls) {
    this.own = own;
    this.members = members;
    this.calls = calls;
  }

  /** The logs of all nodes by node id. */
  Map<String, AuditSource> logs() {
    var logs = new HashMap<String, AuditSource>();
    for (var member : members.all()) {
      logs.put(member.nodeId(), (query, from) -> ask(member, new Question(query, from)));
    }
    logs.put(members.self().nodeId(), own);
    return logs;
  }

  private CompletionStage<AuditStep> ask(Member member, Question question) {
    return calls
        .call(member, PATH, json(question), TIMEOUT)
        .thenApply(answer -> StatusPage.parse(answer, AuditStep.class));
  }

  private static byte[] json(Object value) {
    return StatusPage.json(value).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    Question question;
    try {
      question = StatusPage.parse(call.body(), Question.class);
    } catch (IllegalArgumentException malformed) {
      return CompletableFuture.completedFuture(new Answer.Refused(400, "not a question"));
    }
    return own.search(question.query(), question.from())
        .thenApply(step -> new Answer.Whole(json(step)));
  }
}
