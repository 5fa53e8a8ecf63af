package coffer.rig.history;

import java.util.Optional;

/**
 * A client's call and its outcome.
 *
 * @param id unique in the run; for a put or an upload also the value that it writes
 * @param process number of the client
 * @param subject the key that is read or written; the destination of a copy or rename
 * @param source of a copy or rename
 * @param invoked in ns of the history's clock
 * @param returned in ns of the history's clock
 * @param lostAttempts number of SDK attempts that may have reached a server, but got no definite
 *     response: each may take effect at any later time, even after a later attempt succeeded
 * @param endpoint number of the endpoint of the last attempt
 */
public record Operation(
    long id,
    int process,
    OperationKind kind,
    Subject subject,
    Optional<Subject> source,
    Condition condition,
    long invoked,
    long returned,
    int lostAttempts,
    int endpoint,
    Outcome outcome) {

  /** The value of a key that does not exist or is unknown. */
  public static final long NO_VALUE = 0;

  /** Returns the value that it writes; {@link #NO_VALUE} for a delete. */
  public long written() {
    return switch (kind) {
      case PUT, MULTIPART -> id;
      case COPY, RENAME -> condition.match().map(Condition.IfMatch::value).orElse(NO_VALUE);
      case GET, HEAD, DELETE, LIST -> NO_VALUE;
    };
  }

  /** Returns a readable line. */
  @Override
  public String toString() {
    return "#%d client %d %s %s%s%s [%.3f..%.3f s]%s endpoint %d -> %s"
        .formatted(
            id,
            process,
            kind,
            source.map(from -> from + " to ").orElse(""),
            subject,
            condition instanceof Condition.None ? "" : " " + condition,
            invoked / 1e9,
            returned / 1e9,
            lostAttempts == 0 ? "" : " lost attempts " + lostAttempts,
            endpoint,
            outcome);
  }
}
