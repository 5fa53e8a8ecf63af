package coffer.node.start;

import coffer.audit.AuditHolder;
import coffer.audit.AuditKeepers;
import coffer.audit.AuditQuery;
import coffer.audit.AuditShelf;
import coffer.audit.AuditStep;
import coffer.audit.HeldLog;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.stage.Reason;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls to the audit logs on other nodes, and the answers to theirs. */
final class AuditCalls {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final PeerRoute<Nothing, Logs> LOGS =
      new PeerRoute<>(
          PeerPath.LIST_AUDIT_LOGS, BodyCodec.EMPTY, BodyCodec.json(Logs.class), TIMEOUT);

  private static final PeerRoute<Part, byte[]> READ =
      new PeerRoute<>(
          PeerPath.READ_AUDIT_LOG, BodyCodec.json(Part.class), BodyCodec.BYTES, TIMEOUT);

  private static final PeerRoute<Question, AuditStep> SEARCH =
      new PeerRoute<>(
          PeerPath.SEARCH_AUDIT_LOG,
          BodyCodec.json(Question.class),
          BodyCodec.json(AuditStep.class),
          TIMEOUT);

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

  /** The answers to the calls of other nodes. */
  static List<Responder> responders(AuditShelf own) {
    return Stream.of(
            LOGS.answerLater((_, _) -> own.logs().thenApply(Logs::new)),
            READ.answerLater(
                (_, part) -> own.read(part.log(), part.file(), part.offset(), part.length())),
            SEARCH.answerLater((_, question) -> search(own, question)))
        .map(
            responder ->
                responder.refusingFailures(
                    failure -> PeerRefusal.UNAVAILABLE.because(Reason.of(failure))))
        .toList();
  }

  private static CompletionStage<AuditStep> search(AuditShelf own, Question question) {
    var log = question.log();
    return log == null
        ? own.searchOwn(question.query(), question.from())
        : own.search(log, question.query(), question.from());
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
      return LOGS.ask(calls, member, Nothing.NOTHING)
          .thenApply(Logs::logs)
          .exceptionallyCompose(
              failure ->
                  !upgraded && PeerRefusal.STARTING.caused(failure)
                      ? CompletableFuture.completedStage(
                          List.of(HeldLog.ofEarlierRelease(member.nodeId())))
                      : CompletableFuture.failedStage(failure));
    }

    @Override
    public CompletionStage<byte[]> read(String log, long file, long offset, int length) {
      return READ.ask(calls, member, new Part(log, file, offset, length));
    }

    @Override
    public CompletionStage<AuditStep> search(String log, AuditQuery query, String from) {
      var question = new Question(query, from, log.equals(member.nodeId()) ? null : log);
      return SEARCH.ask(calls, member, question);
    }
  }
}
