package coffer.node.bucket;

import coffer.kms.ring.RowCodec;
import coffer.node.bucket.BucketActor.Listed;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerHandler.Answer;
import coffer.store.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Another node as a {@link SessionNode}, and the handler that answers there. Questions and answers
 * are encoded like rows of the key ring.
 */
public record RemoteSessions(PeerCalls calls, Member member) implements SessionNode {
  /** The prefix of the calls. */
  public static final String PATH = "/sessions/";

  private static final Duration ISSUE_TIMEOUT = LocalSessions.ISSUE_TIMEOUT.multipliedBy(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int NOT_FOUND = 404;
  private static final int UNAVAILABLE = 503;

  private record Issue(String bucket, Session session) {}

  private record Question(String bucket, String recordId) {}

  @Override
  public CompletionStage<String> issue(String bucket, Session session) {
    return call("issue", new Issue(bucket, session), String.class, ISSUE_TIMEOUT);
  }

  @Override
  public CompletionStage<Listed> read(String bucket) {
    return call("read", bucket, Listed.class, TIMEOUT);
  }

  @Override
  public CompletionStage<Doubt> doubt(String bucket, String recordId) {
    return call("doubt", new Question(bucket, recordId), Doubt.class, TIMEOUT);
  }

  @Override
  public CompletionStage<Boolean> obeys(long revocation) {
    return call("obeys", revocation, Boolean.class, TIMEOUT);
  }

  private <T> CompletionStage<T> call(String name, Object question, Class<T> type, Duration limit) {
    return calls
        .call(member, PATH + name, encode(question), limit)
        .thenApply(answer -> decode(answer, type));
  }

  /** The answers of this node to the others. */
  public static PeerHandler handler(SessionNode own) {
    return call ->
        switch (call.path()) {
          case "issue" -> {
            var asked = decode(call.body(), Issue.class);
            yield answer(own.issue(asked.bucket, asked.session));
          }
          case "read" -> answer(own.read(decode(call.body(), String.class)));
          case "doubt" -> {
            var asked = decode(call.body(), Question.class);
            yield answer(own.doubt(asked.bucket, asked.recordId));
          }
          case "obeys" -> answer(own.obeys(decode(call.body(), Long.class)));
          default ->
              CompletableFuture.completedStage(new Answer.Refused(NOT_FOUND, "no such call"));
        };
  }

  private static CompletionStage<Answer> answer(CompletionStage<?> outcome) {
    return outcome.handle(
        (value, failure) ->
            failure == null
                ? new Answer.Whole(encode(value))
                : new Answer.Refused(UNAVAILABLE, "not available now"));
  }

  private static byte[] encode(Object value) {
    return new RowCodec<>(Object.class).encode(value);
  }

  private static <T> T decode(byte[] bytes, Class<T> type) {
    return new RowCodec<>(type).decode(bytes);
  }
}
