package coffer.rig.workload;

import coffer.rig.history.Condition;
import coffer.rig.history.History;
import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import coffer.rig.history.Subject;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** A recorder of calls and their outcomes. */
final class CallRecorder {
  private static final int NOT_FOUND = 404;
  private static final int CONDITION_FAILED = 412;
  private static final int CONFLICT = 409;

  private final History history;
  private final Connection connection;
  private final int process;
  private final int endpointOffset;
  private final ErrorCounts errors;

  /**
   * @param endpointOffset added to the number of the connection's endpoint
   */
  CallRecorder(
      History history, Connection connection, int process, int endpointOffset, ErrorCounts errors) {
    this.history = history;
    this.connection = connection;
    this.process = process;
    this.endpointOffset = endpointOffset;
    this.errors = errors;
  }

  Operation call(OperationKind kind, Subject subject, Function<Long, Outcome> call) {
    return call(kind, subject, Optional.empty(), Condition.NONE, call);
  }

  /**
   * @param call receives the operation's number; may throw exceptions of the SDK
   */
  Operation call(
      OperationKind kind,
      Subject subject,
      Optional<Subject> source,
      Condition condition,
      Function<Long, Outcome> call) {
    connection.attempts().reset();
    var begun = history.begin(process, kind, subject, source, condition);
    Outcome outcome;
    try {
      outcome = call.apply(begun.id());
    } catch (SdkException failed) {
      outcome = judge(failed, condition);
    } catch (UncheckedIOException | IllegalStateException failed) {
      outcome = unknown(failed.getClass().getSimpleName());
    }
    return history.end(
        begun,
        connection.attempts().lost(),
        endpointOffset + connection.endpoints().current(),
        outcome);
  }

  /** Returns the outcome of a call that failed before its write request was sent. */
  Outcome notBegun(SdkException failed) {
    return switch (judge(failed, Condition.NONE)) {
      case Outcome.Unknown(var error) -> new Outcome.Refused(error);
      case Outcome.Absent() -> {
        errors.add("404 before the end of an upload");
        yield new Outcome.Refused("404 before the end of an upload");
      }
      case Outcome told -> told;
    };
  }

  private Outcome judge(SdkException failed, Condition condition) {
    if (failed instanceof AwsServiceException answered) {
      int status = answered.statusCode();
      var details = answered.awsErrorDetails();
      @Nullable String error = details == null ? null : details.errorCode();
      if (status == NOT_FOUND && isKeyAbsent(error)) {
        return new Outcome.Absent();
      }
      if (status == CONDITION_FAILED && !(condition instanceof Condition.None)) {
        return new Outcome.ConditionFailed();
      }
      if (status == CONFLICT && error != null && error.equals("ConditionalRequestConflict")) {
        return new Outcome.Refused(error);
      }
      if (provesNoEffect(status)) {
        errors.add(status + " " + error);
        return new Outcome.Refused(status + " " + error);
      }
      return unknown(status + " " + error);
    }
    if (isWrongChecksum(failed)) {
      return new Outcome.Wrong(String.valueOf(failed.getMessage()));
    }
    var cause = root(failed).getClass().getSimpleName();
    if (!connection.attempts().anySent()) {
      var refused = Outcome.Refused.notConnected(cause);
      errors.add(refused.error());
      return refused;
    }
    return unknown(cause);
  }

  /** A long copy or completion sends 200 early, and then an error that may stand for a 5xx. */
  static boolean provesNoEffect(int statusOfError) {
    return statusOfError >= 300 && statusOfError < 500;
  }

  /** Whether the error code means that the key does not exist. Responses to HEAD have no code. */
  private static boolean isKeyAbsent(@Nullable String error) {
    return error == null
        || error.isEmpty()
        || error.equals("NoSuchKey")
        || error.equals("NotFound")
        || error.equals("404");
  }

  private Outcome unknown(String error) {
    errors.add(error);
    return new Outcome.Unknown(error);
  }

  private static boolean isWrongChecksum(SdkException failed) {
    for (@Nullable Throwable cause = failed; cause != null; cause = cause.getCause()) {
      if (String.valueOf(cause.getMessage()).contains("different checksum")) {
        return true;
      }
    }
    return false;
  }

  static Throwable root(Throwable failed) {
    var cause = failed;
    while (cause.getCause() != null && cause.getCause() != cause) {
      cause = cause.getCause();
    }
    return cause;
  }
}
