package coffer.bench.turn;

import java.util.ArrayList;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The reported metrics of a turn. */
public enum Metric {
  RATE("operations/s", "ops_per_s", turn -> turn.operations() / turn.seconds()),
  MEGABYTES("MB/s", "mb_per_s", turn -> turn.bytes() / turn.seconds() / 1e6),
  MEDIAN("median ms", "median_ms", turn -> millis(turn, 50)),
  P99("p99 ms", "p99_ms", turn -> millis(turn, 99)),
  P999("p99.9 ms", "p999_ms", turn -> millis(turn, 99.9)),
  MAX("max ms", "max_ms", turn -> turn.nanos().getMaxValue() / 1e6),
  CPU("CPU µs/op", "cpu_us_per_op", Turn::cpuMicros),
  RESIDENT("RSS MB", "rss_mb", turn -> turn.residentBytes() / 1e6),
  DISK_BYTES("disk B/B", "disk_bytes_per_byte", turn -> turn.disk().writtenBytes() / turn.bytes()),
  FLUSHES("flushes/op", "flushes_per_op", turn -> turn.disk().flushes() / turn.operations());

  private final String title;
  private final String column;
  private final ToDoubleFunction<Turn> of;

  Metric(String title, String column, ToDoubleFunction<Turn> of) {
    this.title = title;
    this.column = column;
    this.of = of;
  }

  private static double millis(Turn turn, double percentile) {
    return turn.nanos().getValueAtPercentile(percentile) / 1e6;
  }

  /** Returns the value; NaN if unknown. */
  public double of(Turn turn) {
    return of.applyAsDouble(turn);
  }

  /** Returns the readable name, with the unit. */
  public String title() {
    return title;
  }

  /** Returns the name of the CSV column, with the unit. */
  public String column() {
    return column;
  }

  /** Formats a value with three or four digits; {@code -} if unknown. */
  public String text(double value) {
    return Double.isNaN(value) ? "-" : number(value);
  }

  /** Formats a number with three or four digits. */
  public static String number(double value) {
    int digits = value >= 1000 ? 0 : value >= 100 ? 1 : value >= 10 ? 2 : 3;
    return String.format(Locale.ROOT, "%." + digits + "f", value);
  }

  /** Returns the median and the range over several turns. */
  public Spread over(Iterable<Turn> turns) {
    var values = new ArrayList<Double>();
    turns.forEach(turn -> values.add(of(turn)));
    return Spread.of(values);
  }
}
