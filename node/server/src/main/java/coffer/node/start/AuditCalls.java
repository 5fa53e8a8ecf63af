package coffer.node.start;

import coffer.audit.AuditHolder;
import coffer.audit.AuditKeepers;
import coffer.audit.AuditQuery;
import coffer.audit.AuditShelf;
import coffer.audit.AuditStep;
import coffer.audit.HeldLog;
import coffer.node.cluster.status.StatusPage;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerServer;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.FeatureLevel;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The calls to the audit logs on other nodes, and the answers to theirs. */
final class AuditCalls {
  private static final String SEARCH = "/audit";
  private static final String LOGS = "/held-audit-logs";
  private static final String READ = "/held-audit-bytes";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Members members;
  private final PeerCalls calls;
  private final ClusterLevel level;

  /**
   * A search, exchanged as JSON.
   *
   * @param log null for the node's own, as release 0.5.0 asks and understands it
   */
  record Question(
      AuditQuery query,
      String from,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String log) {}

  record Logs(List<HeldLog> logs) {}

  record Part(String log, long file, long offset, int length) {}

  AuditCalls(Members members, PeerCalls calls, ClusterLevel level) {
    this.level = level;
    this.members = members;
    this.calls = calls;
  }

  /** The handlers for the calls of other nodes, by path. */
  static Map<String, PeerHandler> handlers(AuditShelf own) {
    return Map.of(
        LOGS,
        _ -> own.logs().thenApply(logs -> new Answer.Whole(json(new Logs(logs)))),
        READ,
        handler(
            Part.class, part -> own.read(part.log(), part.file(), part.offset(), part.length())),
        SEARCH,
        handler(Question.class, question -> search(own, question).thenApply(AuditCalls::json)));
  }

  private static CompletionStage<AuditStep> search(AuditShelf own, Question question) {
    var log = question.log();
    return log == null
        ? own.searchOwn(question.query(), question.from())
        : own.search(log, question.query(), question.from());
  }

  private static <T> PeerHandler handler(
      Class<T> type, Function<T, CompletionStage<byte[]>> answer) {
    return call -> {
      T question;
      try {
        question = StatusPage.parse(call.body(), type);
      } catch (IllegalArgumentException malformed) {
        return CompletableFuture.completedFuture(new Answer.Refused(400, "not a question"));
      }
      return answer.apply(question).thenApply(Answer.Whole::new);
    };
  }

  /** All nodes by id. */
  Map<String, AuditHolder> holders(AuditShelf own) {
    var holders = new HashMap<String, AuditHolder>();
    for (var member : members.all()) {
      boolean upgraded = level.levels().of(member.nodeId()) >= FeatureLevel.SECRECY.number();
      holders.put(member.nodeId(), new Peer(member, calls, upgraded));
    }
    holders.put(members.self().nodeId(), own);
    return holders;
  }

  AuditKeepers keepers() {
    return new AuditKeepers(
        members.all().stream().collect(Collectors.toMap(Member::nodeId, Member::zone)));
  }

  /**
   * @param upgraded whether it is known to run 0.6.0 or later; it then lacks a handler only while
   *     it starts
   */
  private record Peer(Member member, PeerCalls calls, boolean upgraded) implements AuditHolder {
    @Override
    public CompletionStage<List<HeldLog>> logs() {
      return calls
          .call(member, LOGS, new byte[0], TIMEOUT)
          .thenApply(answer -> StatusPage.parse(answer, Logs.class).logs())
          .exceptionallyCompose(
              failure ->
                  !upgraded && PeerServer.saysNoHandler(failure)
                      ? CompletableFuture.completedStage(
                          List.of(HeldLog.ofEarlierRelease(member.nodeId())))
                      : CompletableFuture.failedStage(failure));
    }

    @Override
    public CompletionStage<byte[]> read(String log, long file, long offset, int length) {
      return calls.call(member, READ, json(new Part(log, file, offset, length)), TIMEOUT);
    }

    @Override
    public CompletionStage<AuditStep> search(String log, AuditQuery query, String from) {
      var question = new Question(query, from, log.equals(member.nodeId()) ? null : log);
      return calls
          .call(member, SEARCH, json(question), TIMEOUT)
          .thenApply(answer -> StatusPage.parse(answer, AuditStep.class));
    }
  }

  private static byte[] json(Object value) {
    return StatusPage.json(value).getBytes(StandardCharsets.UTF_8);
  }
}
