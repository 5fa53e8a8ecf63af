package coffer.lab.report;

import coffer.lab.gateway.Change;
import coffer.lab.gateway.Content;
import coffer.lab.gateway.Execution;
import coffer.lab.gateway.RequestRecord;
import coffer.lab.gateway.S3Call;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The part of an attempt's record that is needed to follow a lost answer.
 *
 * @param request a hash that is the same for all attempts of a request
 * @param acknowledged whether a whole response with a success was sent to the client
 * @param refusal the status and error if the attempt was {@linkplain RequestRecord#refused
 *     refused}; otherwise empty
 * @param content the bytes that it stores or appends, if they are known
 */
record SeenAttempt(
    Instant begin,
    S3Call call,
    UUID request,
    Execution execution,
    boolean acknowledged,
    String refusal,
    Optional<Content> content,
    boolean appends) {
  private static final Set<String> READS = Set.of("GetObject", "HeadObject", "GetObjectAttributes");

  static SeenAttempt of(RequestRecord attempt, Execution execution) {
    Optional<Content> content =
        switch (attempt.change()) {
          case Change.Stored stored -> stored.content();
          case Change.Appended appended -> Optional.of(appended.content());
          default -> Optional.empty();
        };
    return new SeenAttempt(
        attempt.begin(),
        attempt.call(),
        UUID.nameUUIDFromBytes(attempt.invocation().getBytes(StandardCharsets.UTF_8)),
        execution,
        attempt.acknowledged(),
        attempt.refused() ? attempt.status() + " " + attempt.error() : "",
        content,
        attempt.change() instanceof Change.Appended);
  }

  boolean executed() {
    return execution == Execution.EXECUTED;
  }

  boolean refused() {
    return !refusal.isEmpty();
  }

  /** Whether it has written, replaced or deleted its object. */
  boolean changedObject() {
    return executed() && call.mayConflict();
  }

  boolean deletes() {
    return call.operation().equals("DeleteObject");
  }

  /** Whether it has told the program what the object holds, or that there is none. */
  boolean readObject() {
    return READS.contains(call.operation()) && (acknowledged || refused());
  }

  /**
   * Whether it is a retry of an earlier attempt. For clients that do not number their attempts, the
   * gateway also takes a different write to the same key for a retry, which this rules out.
   */
  boolean retries(SeenAttempt earlier) {
    return request.equals(earlier.request)
        && !(executed() && (appends || !content.equals(earlier.content)));
  }
}
