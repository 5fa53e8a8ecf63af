package coffer.node.cli.importer.report;

import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;

/** The findings of a run as lines of text, and their count. */
public final class PrintedReport implements Report {
  private final PrintStream out;
  private final String verb;
  private final AtomicLong left = new AtomicLong();
  private final AtomicLong differences = new AtomicLong();

  public PrintedReport(PrintStream out, boolean dryRun) {
    this.out = out;
    this.verb = dryRun ? "would copy: " : "copy: ";
  }

  @Override
  public void planned(String what) {
    line(verb + what);
  }

  @Override
  public void note(String subject, String reason) {
    line("note: " + subject + ": " + reason);
  }

  @Override
  public void leftBehind(String subject, String reason) {
    left.incrementAndGet();
    line("not carried over: " + subject + ": " + reason);
  }

  /** A finding of {@code --verify}. */
  public void differs(String subject, String reason) {
    differences.incrementAndGet();
    line("differs: " + subject + ": " + reason);
  }

  public long leftBehindCount() {
    return left.get();
  }

  public long differenceCount() {
    return differences.get();
  }

  /** Prints one line, whatever characters the names in it have. */
  public void line(String text) {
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
