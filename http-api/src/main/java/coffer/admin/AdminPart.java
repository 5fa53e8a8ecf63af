package coffer.admin;

import java.util.Arrays;
import java.util.Map;

/** The next thing that an answer has for its client. */
public sealed interface AdminPart {
  /** The beginning of the last line of a stream that has failed. */
  String FAILURE_MARK = "{\"streamError\":";

  /** A JSON value without a line break. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Value(byte[] json) implements AdminPart {}

  /** Nothing for a while. Sending it shows whether the client is still there. */
  record Idle() implements AdminPart {}

  /** The end of a complete answer. */
  record End() implements AdminPart {}

  /** The end of an answer that failed. */
  record Failed(AdminException.Body streamError) implements AdminPart {}

  default boolean isLast() {
    return this instanceof End || this instanceof Failed;
  }

  /** The part in a stream of JSON lines. */
  default byte[] line() {
    return switch (this) {
      case Value(var json) -> line(json);
      case Idle _ -> line(new byte[0]);
      case End _ -> new byte[0];
      case Failed(var error) -> line(AdminJson.bytes(Map.of("streamError", error)));
    };
  }

  private static byte[] line(byte[] json) {
    var line = Arrays.copyOf(json, json.length + 1);
    line[json.length] = '\n';
    return line;
  }
}
