package coffer.http.s3.form;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.util.ByteString;

/**
 * The incremental parser of {@code multipart/form-data} (RFC 7578). It keeps the fields before the
 * file in memory, whose size is limited, and passes the file on as it arrives. Fields after the
 * file are ignored, as S3 does. Not thread-safe.
 */
final class FormParser {
  /** Maximum size of everything before the file, and of everything after it. */
  static final int FIELDS_BYTES_MAX = 20 * 1024;

  private static final int FIELDS_MAX = 1_000;
  private static final byte[] BLANK_LINE = {'\r', '\n', '\r', '\n'};
  private static final byte[] LINE_END = {'\r', '\n'};

  private enum State {
    /** Before the first boundary, or in the value of a field. */
    VALUE,
    /** After a boundary, whose line may end in white space. */
    BOUNDARY,
    PART_HEAD,
    FILE,
    AFTER_FILE
  }

  private final Delimiter delimiter;
  private final Map<String, String> fields = new LinkedHashMap<>();

  /** The name of the current field; empty before the first boundary. */
  private String name = "";

  private State state = State.VALUE;

  /** The data that is not parsed yet, from {@link #start} on. */
  private byte[] rest = LINE_END;

  /** Zero except while the fields of one piece are parsed. */
  private int start;

  /** The part of {@link #rest} that is known not to hold what the state looks for. */
  private int searched;

  private long parsedBytes;

  /**
   * @param boundary the parameter of the form's content type
   */
  FormParser(String boundary) {
    this.delimiter = new Delimiter(boundary);
  }

  /** Parses the next bytes; fails with MalformedPOSTRequest and others. */
  List<FormEvent> accept(ByteString piece) {
    if (state == State.FILE && rest.length == 0) {
      rest = piece.toArrayUnsafe();
    } else {
      var added = piece.toArrayUnsafe();
      int kept = rest.length;
      rest = Arrays.copyOf(rest, kept + added.length);
      System.arraycopy(added, 0, rest, kept, added.length);
    }
    var events = new ArrayList<FormEvent>(2);
    while (state != State.FILE && state != State.AFTER_FILE && parseField(events)) {
      // Continues with the next element.
    }
    dropParsed();
    if (state == State.FILE) {
      parseFile(events);
    } else if (state == State.AFTER_FILE) {
      requireShort(rest.length);
      requireBoundaryEnd();
    } else {
      requireShort(parsedBytes + rest.length);
    }
    return events;
  }

  /** Ends the form; fails with MalformedPOSTRequest if its last boundary is missing. */
  List<FormEvent> end() {
    if (state != State.AFTER_FILE) {
      throw malformed(
          "it ends before the boundary that ends the "
              + (state == State.FILE ? "file" : "field " + name));
    }
    boolean closed = startsWith(rest, 0, "--");
    for (int at = 0; !closed && (at = delimiter.indexIn(rest, at)) >= 0; at++) {
      closed = startsWith(rest, at + delimiter.length(), "--");
    }
    if (!closed) {
      throw malformed("its last boundary is missing");
    }
    return List.of(new FormEvent.End());
  }

  /** Parses one element before the file; returns whether there was enough data. */
  private boolean parseField(List<FormEvent> events) {
    return switch (state) {
      case VALUE -> parseValue();
      case BOUNDARY -> parseBoundary();
      case PART_HEAD -> parsePartHead(events);
      case FILE, AFTER_FILE -> false;
    };
  }

  private boolean parseValue() {
    int end = delimiter.indexIn(rest, searched);
    searched = Math.max(start, rest.length - delimiter.length() + 1);
    if (end < 0) {
      return false;
    }
    if (!name.isEmpty()) {
      add(name, PartHead.text(rest, start, end));
    }
    proceed(State.BOUNDARY, end + delimiter.length());
    return true;
  }

  private void add(String field, String value) {
    if (fields.putIfAbsent(field, value) != null) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "The form has more than one field named '" + field + "'.",
          Map.of("ArgumentName", field));
    }
    if (fields.size() > FIELDS_MAX) {
      throw tooLong();
    }
  }

  private boolean parseBoundary() {
    if (startsWith(rest, start, "--")) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "POST requires exactly one file upload per request.",
          Map.of("ArgumentName", "file", "ArgumentValue", "0"));
    }
    int end = find(LINE_END);
    if (end < 0) {
      return false;
    }
    for (int at = start; at < end; at++) {
      if (rest[at] != ' ' && rest[at] != '\t') {
        throw malformed("a line begins with the boundary and goes on");
      }
    }
    // Keeps the end of the line: a part without headers begins with a blank one.
    proceed(State.PART_HEAD, end);
    return true;
  }

  private boolean parsePartHead(List<FormEvent> events) {
    int end = find(BLANK_LINE);
    if (end < 0) {
      return false;
    }
    var head = PartHead.parse(PartHead.text(rest, start, end));
    name = head.name();
    if (name.equals("file")) {
      events.add(new FormEvent.Fields(new Form(fields, head.filename())));
      proceed(State.FILE, end + BLANK_LINE.length);
      // A file may be empty, and its boundary begins with the end of a line.
    } else {
      proceed(State.VALUE, end + BLANK_LINE.length);
    }
    return true;
  }

  private void parseFile(List<FormEvent> events) {
    int end = delimiter.indexIn(rest, 0);
    int known = end >= 0 ? end : rest.length - delimiter.lengthBegunIn(rest);
    if (known > 0) {
      events.add(new FormEvent.Data(ByteString.fromArrayUnsafe(rest, 0, known)));
    }
    if (end >= 0) {
      proceed(State.AFTER_FILE, end + delimiter.length());
      dropParsed();
      requireShort(rest.length);
      requireBoundaryEnd();
    } else {
      rest = Arrays.copyOfRange(rest, known, rest.length);
    }
  }

  private void requireBoundaryEnd() {
    if (rest.length > 0 && rest[0] != '-' && rest[0] != '\r' && rest[0] != ' ' && rest[0] != '\t') {
      throw malformed("the file has a line that begins with the boundary");
    }
  }

  private void proceed(State next, int to) {
    parsedBytes += to - start;
    if (next != State.AFTER_FILE) {
      requireShort(parsedBytes);
    }
    start = to;
    searched = to;
    state = next;
  }

  private void dropParsed() {
    if (start > 0) {
      rest = Arrays.copyOfRange(rest, start, rest.length);
      searched -= start;
      start = 0;
    }
  }

  /** Finds a text in the data, without searching the same bytes again when more has arrived. */
  private int find(byte[] wanted) {
    int found = indexOf(rest, wanted, searched);
    searched = Math.max(start, rest.length - wanted.length + 1);
    return found;
  }

  private static int indexOf(byte[] data, byte[] wanted, int from) {
    byte first = wanted[0];
    int last = data.length - wanted.length;
    for (int at = from; at <= last; at++) {
      if (data[at] == first
          && Arrays.equals(data, at, at + wanted.length, wanted, 0, wanted.length)) {
        return at;
      }
    }
    return -1;
  }

  private static boolean startsWith(byte[] data, int from, String text) {
    if (data.length < from + text.length()) {
      return false;
    }
    for (int at = 0; at < text.length(); at++) {
      if (data[from + at] != text.charAt(at)) {
        return false;
      }
    }
    return true;
  }

  static void requireShort(long bytes) {
    if (bytes > FIELDS_BYTES_MAX) {
      throw tooLong();
    }
  }

  private static S3Exception tooLong() {
    return new S3Exception(
        S3Error.MaxPostPreDataLengthExceededError,
        S3Error.MaxPostPreDataLengthExceededError.message(),
        Map.of("MaxPostPreDataLengthBytes", Integer.toString(FIELDS_BYTES_MAX)));
  }

  static S3Exception malformed(String cause) {
    return new S3Exception(
        S3Error.MalformedPOSTRequest,
        S3Error.MalformedPOSTRequest.message() + " Cause: " + cause + ".");
  }
}
