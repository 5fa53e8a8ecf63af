package coffer.node.importer.report;

import coffer.node.peer.route.WireJson;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The findings of a run as lines of text, and their count. */
public final class PrintedReport implements Report {
  private static final int NAMED_MAX = 1000;

  private final PrintStream out;
  private final String mood;
  private final boolean json;
  private final AtomicLong left = new AtomicLong();
  private final AtomicLong differences = new AtomicLong();
  private final AtomicLong unverified = new AtomicLong();
  private final AtomicLong others = new AtomicLong();
  private final AtomicLong deletions = new AtomicLong();

  public PrintedReport(PrintStream out, boolean dryRun) {
    this(out, dryRun, false);
  }

  /** With {@code json}, each line is an object with a kind, and a subject or a text or both. */
  public PrintedReport(PrintStream out, boolean dryRun, boolean json) {
    this.json = json;
    this.out = out;
    this.mood = dryRun ? "would " : "";
  }

  @Override
  public void planned(String what) {
    print(new Line(mood + "copy", what, null));
  }

  @Override
  public void note(String subject, String reason) {
    print(new Line("note", subject, reason));
  }

  @Override
  public void leftBehind(String subject, String reason) {
    left.incrementAndGet();
    print(new Line("not carried over", subject, reason));
  }

  /** A finding of {@code --verify}. */
  public void differs(String subject, String reason) {
    differences.incrementAndGet();
    print(new Line("differs", subject, reason));
  }

  /** Something of which {@code --verify} cannot tell whether it has arrived. */
  public void unverified(String subject, String reason) {
    unverified.incrementAndGet();
    print(new Line("not verified", subject, reason));
  }

  /** A version of a client or of another source. A shared bucket may have millions. */
  public void onlyInTarget(String subject) {
    long count = others.incrementAndGet();
    if (count <= NAMED_MAX) {
      note(
          subject,
          "only the target has it, from a client or another source"
              + (count == NAMED_MAX ? "; further ones are only counted" : ""));
    }
  }

  /** A version that {@code --delete} removes. */
  public void deleted(String subject, boolean isAlwaysNamed) {
    long count = isAlwaysNamed ? 0 : deletions.incrementAndGet();
    if (count <= NAMED_MAX) {
      print(new Line(mood + "delete", subject, null));
    } else if (count == NAMED_MAX + 1) {
      line("Further deletions are only counted; --verbose names them all.");
    }
  }

  public long unverifiedCount() {
    return unverified.get();
  }

  public long leftBehindCount() {
    return left.get();
  }

  public long differenceCount() {
    return differences.get();
  }

  /** Prints a summary or an advice. */
  public void line(String text) {
    if (json) {
      print(new Line("message", null, text));
    } else {
      printText(text);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Line(String kind, @Nullable String subject, @Nullable String text) {}

  private void print(Line line) {
    if (json) {
      out.println(WireJson.text(line));
    } else {
      printText(line.kind + ": " + line.subject + (line.text == null ? "" : ": " + line.text));
    }
  }

  /** Prints one line, whatever characters the names in it have. */
  private void printText(String text) {
    var shown = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            c -> {
              int type = Character.getType(c);
              if (type == Character.CONTROL || type == Character.FORMAT) {
                shown.append("\\u%04x".formatted(c));
              } else {
                shown.appendCodePoint(c);
              }
            });
    out.println(shown);
  }
}
