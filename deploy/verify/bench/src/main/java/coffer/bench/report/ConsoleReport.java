package coffer.bench.report;

import coffer.bench.limit.MachineSpeed;
import coffer.bench.turn.CaseResult;
import coffer.bench.turn.Metric;
import coffer.bench.turn.Side;
import coffer.bench.turn.Spread;
import coffer.bench.turn.Turn;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The report on the console, as text tables. */
public final class ConsoleReport {
  private static final int NAME_CHARS_MAX = 16;
  private static final int MIB = 1 << 20;

  /** With fewer turns, the confidence interval of a median would be the whole range. */
  private static final int INTERVAL_TURNS_MIN = 9;

  private final PrintStream out;

  public ConsoleReport(PrintStream out) {
    this.out = out;
  }

  /** Prints the limits of this machine. */
  public void machine(MachineSpeed machine) {
    out.println();
    out.println("limits of this machine");
    for (var row : machine.rows()) {
      out.printf("  %-40s %10.0f %s%n", row.name(), row.value(), row.unit());
    }
  }

  /** Prints the column headings for {@link #turn}. */
  public void heading(String title) {
    out.println();
    out.println(title);
    var columns = new StringBuilder("%-20s".formatted("turn"));
    for (var figure : Metric.values()) {
      columns.append(" %12s".formatted(figure.title()));
    }
    out.println(columns);
  }

  /** Prints the result of a turn as one line. */
  public void turn(Side side, int number, Turn turn) {
    var line = new StringBuilder("%2d %-17s".formatted(number, name(side.name())));
    for (var figure : Metric.values()) {
      line.append(" %12s".formatted(figure.text(figure.of(turn))));
    }
    if (turn.errors() > 0) {
      line.append("  ").append(turn.errors()).append(" failed: ").append(turn.error().orElse(""));
    }
    out.println(line);
  }

  /** Prints the medians of each side and their shares of the limits. */
  public void summary(CaseReport reported) {
    var measured = reported.measured();
    for (var side : measured.sides()) {
      if (side.turns().size() > 1) {
        out.println(row(name(side.name()), figure -> figure.text(side.spread(figure).median())));
        out.println(row("  from", figure -> figure.text(side.spread(figure).low())));
        out.println(row("  to", figure -> figure.text(side.spread(figure).high())));
      }
    }
    for (int i = 1; i < measured.sides().size(); i++) {
      ratios(measured, i);
    }
    for (var side : measured.sides()) {
      if (measured.testCase().bytes() >= MIB) {
        costsPerMib(side);
      }
      var shares = shares(reported.shares(), side);
      if (!shares.isEmpty()) {
        out.println(name(side.name()) + ": " + shares);
      }
    }
    if (measured.testCase().bytes() >= MIB
        && measured.first().turns().size() >= INTERVAL_TURNS_MIN) {
      for (int i = 1; i < measured.sides().size(); i++) {
        cpuRatioPerMib(measured, i);
      }
    }
  }

  private void cpuRatioPerMib(CaseResult measured, int index) {
    var ratio = measured.cpuPerByteRatio(index);
    if (Double.isFinite(ratio.median())) {
      out.printf(
          "%s / %s, CPU time per MiB: %s, with 95 %% from %s to %s%n",
          name(measured.sides().get(index).name()),
          name(measured.first().name()),
          Metric.number(ratio.median()),
          Metric.number(ratio.low()),
          Metric.number(ratio.high()));
    }
  }

  private void costsPerMib(CaseResult.SideResult side) {
    double millis = side.cpuMicrosPerByte() * MIB / 1e3;
    if (Double.isFinite(millis)) {
      out.printf(
          "%s, per MiB: %s ms of CPU time; system calls read %s MiB and write %s%n",
          name(side.name()),
          Metric.number(millis),
          ratio(side.perByte(turn -> turn.disk().readCallBytes())),
          ratio(side.perByte(turn -> turn.disk().writeCallBytes())));
    }
  }

  private void ratios(CaseResult measured, int index) {
    var title = measured.sides().get(index).name() + " / " + measured.first().name();
    out.println(row(name(title), figure -> ratio(measured.ratio(index, figure).median())));
    out.println(row("  from", figure -> ratio(measured.ratio(index, figure).low())));
    out.println(row("  to", figure -> ratio(measured.ratio(index, figure).high())));
    out.println(row("  every pair agrees", figure -> agreement(measured.ratio(index, figure))));
    if (measured.first().turns().size() >= INTERVAL_TURNS_MIN) {
      Function<Metric, Spread> interval = figure -> measured.ratioInterval(index, figure);
      out.println(row("  95 % from", figure -> figure.text(interval.apply(figure).low())));
      out.println(row("  95 % to", figure -> figure.text(interval.apply(figure).high())));
    }
  }

  private static String agreement(Spread ratio) {
    return Double.isNaN(ratio.median()) ? "-" : ratio.clear() ? "yes" : "no";
  }

  private static String ratio(double value) {
    return Double.isNaN(value) ? "-" : "%.2f".formatted(value);
  }

  private static String row(String name, Function<Metric, String> text) {
    return "%-20s".formatted(name)
        + Arrays.stream(Metric.values())
            .map(figure -> " %12s".formatted(text.apply(figure)))
            .collect(Collectors.joining());
  }

  /** Returns the results of a side as shares of the limits; empty if none is known. */
  static String shares(Baselines shares, CaseResult.SideResult side) {
    double rate = side.spread(Metric.RATE).median();
    double cpu = side.spread(Metric.CPU).median();
    var parts = new ArrayList<String>();
    if (!Double.isNaN(shares.ceilingRate())) {
      parts.add(
          "%.1f %% of this client's ceiling of %.0f/s"
              .formatted(100 * rate / shares.ceilingRate(), shares.ceilingRate()));
    }
    if (!Double.isNaN(shares.limitRate())) {
      parts.add(
          "%.1f %% of this machine's limit of %.0f/s"
              .formatted(100 * rate / shares.limitRate(), shares.limitRate()));
    }
    if (!Double.isNaN(shares.limitCpuMicros() / cpu)) {
      parts.add(
          "%.1f times the least CPU, %.1f µs"
              .formatted(cpu / shares.limitCpuMicros(), shares.limitCpuMicros()));
    }
    return String.join(", ", parts);
  }

  private static String name(String name) {
    return name.length() <= NAME_CHARS_MAX ? name : name.substring(0, NAME_CHARS_MAX);
  }
}
