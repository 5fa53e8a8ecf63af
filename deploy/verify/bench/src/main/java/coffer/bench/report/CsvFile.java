package coffer.bench.report;

import coffer.bench.turn.Metric;
import coffer.bench.turn.Side;
import coffer.bench.turn.Turn;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import coffer.bench.work.Case;
import coffer.store.text.Csv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A CSV file (RFC 4180) with a line per turn, appended when the turn ends. */
public final class CsvFile {
  private final Path file;

  /** Opens the file; writes the header if it is new. */
  public CsvFile(Path file) throws IOException {
    this.file = file;
    if (Files.notExists(file) || Files.size(file) == 0) {
      append(header());
    }
  }

  static String header() {
    var columns =
        new ArrayList<>(
            List.of(
                "time",
                "side",
                "endpoints",
                "sse",
                "nodes",
                "objects",
                "work",
                "bytes",
                "connections",
                "asked_ops_per_s",
                "turn",
                "seconds",
                "operations",
                "errors"));
    Arrays.stream(Metric.values()).map(Metric::column).forEach(columns::add);
    columns.addAll(List.of("ceiling_ops_per_s", "limit_ops_per_s", "limit_cpu_us_per_op"));
    return String.join(",", columns);
  }

  /**
   * Appends a line.
   *
   * @param where number of nodes and objects in a scale run
   * @param requested operations/s; 0 for as fast as possible
   * @param number of the turn, from 1
   */
  public void turn(
      Side side,
      Case testCase,
      ScalePoint where,
      double requested,
      int number,
      Turn turn,
      Baselines shares)
      throws IOException {
    append(
        line(
            Instant.now(),
            side.stage().target(),
            testCase,
            where,
            requested,
            number,
            turn,
            shares));
  }

  static String line(
      Instant time,
      Target target,
      Case testCase,
      ScalePoint where,
      double requested,
      int number,
      Turn turn,
      Baselines shares) {
    var cells =
        new ArrayList<Object>(
            List.of(
                time,
                Csv.text(target.name()),
                Csv.text(
                    target.endpoints().stream()
                        .map(Endpoint::toString)
                        .collect(Collectors.joining(" "))),
                target.encryption().word(),
                where.nodes() == 0 ? "" : where.nodes(),
                where.objects() == 0 ? "" : where.objects(),
                testCase.work().word(),
                testCase.bytes(),
                testCase.connections(),
                requested == 0 ? "" : decimal(requested),
                number,
                decimal(turn.seconds()),
                turn.operations(),
                turn.errors()));
    for (var figure : Metric.values()) {
      cells.add(decimal(figure.of(turn)));
    }
    cells.add(decimal(shares.ceilingRate()));
    cells.add(decimal(shares.limitRate()));
    cells.add(decimal(shares.limitCpuMicros()));
    return cells.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  private static String decimal(double value) {
    return Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%.3f", value);
  }

  private void append(String line) throws IOException {
    Files.writeString(file, line + "\r\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
