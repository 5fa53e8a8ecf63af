package coffer.node.cluster.report;

import coffer.node.peer.route.WireJson;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * A report with a number that stays the same while only its {@linkplain ReportFigures figures}
 * change. Every node asks every other each second, and names the edition that it has. If that is
 * still current, the answer has only the figures. A question without an edition gets plain JSON.
 * Pure.
 *
 * @param number {@link #NONE} for a report that came as plain JSON
 */
public record Edition(long number, NodeReport report) {
  static final long NONE = 0;

  private static final String QUERY = "edition=";

  /** The query of a node that has no report yet. */
  public static final String FIRST_QUERY = QUERY + NONE;

  /** The first byte of an answer with the number and the report as JSON. */
  private static final byte WHOLE = 1;

  /** The first byte of an answer with the figures. */
  private static final byte FIGURES = 2;

  /** The kinds of answers. All who ask for the same kind get the same bytes. */
  public enum Form {
    PLAIN,
    WHOLE,
    WITHOUT_LISTENERS,
    FIGURES
  }

  /** The query by which the receiver of this edition says that it has it. */
  public String query() {
    return QUERY + number + KnownListeners.parameter(report);
  }

  public Form formFor(String query) {
    if (!query.startsWith(QUERY)) {
      return Form.PLAIN;
    }
    if (query.startsWith(QUERY + number + "&")) {
      return Form.FIGURES;
    }
    return query.endsWith(KnownListeners.parameter(report)) ? Form.WITHOUT_LISTENERS : Form.WHOLE;
  }

  public byte[] answer(Form form) {
    return switch (form) {
      case PLAIN -> WireJson.bytes(report);
      case WHOLE -> numbered(WireJson.bytes(report));
      case WITHOUT_LISTENERS -> numbered(WireJson.bytes(KnownListeners.omit(report)));
      case FIGURES -> figures();
    };
  }

  private byte[] numbered(byte[] json) {
    return ByteBuffer.allocate(1 + Long.BYTES + json.length)
        .put(WHOLE)
        .putLong(number)
        .put(json)
        .array();
  }

  private byte[] figures() {
    var found = LongStream.builder();
    var _ =
        ReportFigures.replace(
            report,
            figure -> {
              found.accept(figure);
              return figure;
            });
    var figures = found.build().toArray();
    var answer = ByteBuffer.allocate(1 + Long.BYTES * figures.length).put(FIGURES);
    answer.asLongBuffer().put(figures);
    return answer.array();
  }

  /** Reads the answer to {@link #FIRST_QUERY}, or to a query that names no edition. */
  public static Edition read(byte[] answer) {
    if (answer.length <= Long.BYTES || answer[0] != WHOLE) {
      return new Edition(NONE, WireJson.parse(answer, NodeReport.class));
    }
    var json = Arrays.copyOfRange(answer, 1 + Long.BYTES, answer.length);
    return new Edition(ByteBuffer.wrap(answer).getLong(1), WireJson.parse(json, NodeReport.class));
  }

  /** Reads the answer to this edition's {@link #query}. */
  public Edition next(byte[] answer) {
    var bytes = ByteBuffer.wrap(answer);
    if (!bytes.hasRemaining() || bytes.get() != FIGURES) {
      var whole = read(answer);
      return new Edition(whole.number, KnownListeners.restore(whole.report, report));
    }
    var renewed = ReportFigures.replace(report, _ -> bytes.getLong());
    if (bytes.hasRemaining()) {
      throw new IllegalArgumentException("the figures are those of another report");
    }
    return new Edition(number, renewed);
  }

  /** Whether it differs from an earlier one only in the clocks and the use of drives. */
  public boolean repeats(Edition earlier) {
    if (number == NONE || number != earlier.number) {
      return false;
    }
    for (int at = 0; at < report.groups().size(); at++) {
      if (report.groups().get(at).applied() != earlier.report.groups().get(at).applied()) {
        return false;
      }
    }
    return true;
  }
}
