package coffer.node.bucket;

import coffer.node.bucket.BucketActor.Listed;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.store.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Another node as a {@link SessionNode}, and the answers there. */
public record RemoteSessions(PeerCalls calls, Member member) implements SessionNode {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final PeerRoute<Issue, String> ISSUE =
      route(PeerPath.ISSUE_SESSION, Issue.class, String.class)
          .within(LocalSessions.ISSUE_TIMEOUT.multipliedBy(2));

  private static final PeerRoute<String, Listed> READ =
      route(PeerPath.READ_SESSIONS, String.class, Listed.class);

  private static final PeerRoute<Question, Doubt> DOUBT =
      route(PeerPath.DOUBT_SESSION, Question.class, Doubt.class);

  private static final PeerRoute<Long, Boolean> OBEYS =
      route(PeerPath.OBEYS_REVOCATION, Long.class, Boolean.class);

  private record Issue(String bucket, Session session) {}

  private record Question(String bucket, String recordId) {}

  @Override
  public CompletionStage<String> issue(String bucket, Session session) {
    return ISSUE.ask(calls, member, new Issue(bucket, session));
  }

  @Override
  public CompletionStage<Listed> read(String bucket) {
    return READ.ask(calls, member, bucket);
  }

  @Override
  public CompletionStage<Doubt> doubt(String bucket, String recordId) {
    return DOUBT.ask(calls, member, new Question(bucket, recordId));
  }

  @Override
  public CompletionStage<Boolean> obeys(long revocation) {
    return OBEYS.ask(calls, member, revocation);
  }

  /** The answers of this node to the others. */
  public static List<Responder> responders(SessionNode own) {
    return Stream.of(
            ISSUE.answerLater((_, asked) -> own.issue(asked.bucket, asked.session)),
            READ.answerLater((_, bucket) -> own.read(bucket)),
            DOUBT.answerLater((_, asked) -> own.doubt(asked.bucket, asked.recordId)),
            OBEYS.answerLater((_, revocation) -> own.obeys(revocation)))
        .map(
            responder ->
                responder.refusingFailures(
                    _ -> PeerRefusal.UNAVAILABLE.because("not available now")))
        .toList();
  }

  private static <Q, A> PeerRoute<Q, A> route(PeerPath path, Class<Q> request, Class<A> reply) {
    return new PeerRoute<>(path, BodyCodec.row(request), BodyCodec.row(reply), TIMEOUT);
  }
}
