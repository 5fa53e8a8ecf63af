package coffer.http.sqs;

import java.io.Serial;

/** The refusal of a call to SQS, or of one entry of a batch. */
final class SqsException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;
  private static final int SHOWN_CHARS_MAX = 128;

  private final SqsError error;

  SqsException(SqsError error, String message) {
    super(message, null, false, false);
    this.error = error;
  }

  static SqsException invalid(String parameter, Object value, String reason) {
    return new SqsException(
        SqsError.InvalidParameterValueException,
        "Value %s for parameter %s is invalid. Reason: %s."
            .formatted(shown(value.toString()), parameter, reason));
  }

  /** A client's text, short enough for a message. */
  static String shown(String text) {
    return text.codePointCount(0, text.length()) <= SHOWN_CHARS_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARS_MAX)) + "...";
  }

  SqsError error() {
    return error;
  }

  String sentence() {
    return String.valueOf(getMessage());
  }
}
