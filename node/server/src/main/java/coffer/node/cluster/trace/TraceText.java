package coffer.node.cluster.trace;

import coffer.node.peer.route.WireJson;
import coffer.node.runtime.Count;
import coffer.node.runtime.TerminalText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** The lines of a trace for a terminal. */
public final class TraceText {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
  private static final int ID_DIGITS = 8;
  private static final int WIDTH = 110;
  private static final String INDENT = "    ";

  /** Of drives, and again of peers. */
  private static final int SLOW_LINES_MAX = 3;

  /** In a faster request, it is not worth a line which step was the slowest. */
  private static final double NOTABLE_MS = 20;

  private TraceText() {}

  /** Returns the lines for an event, without their ends. */
  public static List<String> lines(TraceEvent event, ZoneId zone) {
    Stream<String> lines =
        switch (event) {
          case TraceEvent.Start start -> start(start);
          case TraceEvent.Request request -> request(request, zone).stream();
          case TraceEvent.Dropped(var node, var requests) ->
              Stream.of(
                  "Dropped %s of node %s: the reader is too slow. Use a filter."
                      .formatted(Count.of(requests, "request"), shortId(node)));
          case TraceEvent.Untraced(var node, var reason) ->
              Stream.of("Node %s is not traced: %s.".formatted(shortId(node), reason));
          case TraceEvent.Traced(var node) ->
              Stream.of("Node %s is traced now.".formatted(shortId(node)));
          case TraceEvent.Unknown _ -> Stream.empty();
        };
    return lines.map(TerminalText::escaped).toList();
  }

  /** The event as JSON in printable ASCII, which is as safe in a terminal. */
  public static String json(TraceEvent event) {
    var line = new StringBuilder();
    WireJson.text(event)
        .chars()
        .forEach(
            unit ->
                line.append(unit < 0x7f ? Character.toString(unit) : "\\u%04x".formatted(unit)));
    return line.toString();
  }

  private record Slow(String node, LatencyReport.Calls calls) {
    String times() {
      return "%s %s on average, %s at most (%s)"
          .formatted(
              calls.work(),
              duration(calls.meanMs()),
              duration(calls.longestMs()),
              Count.of(calls.calls(), "call"));
    }
  }

  private static Stream<String> start(TraceEvent.Start start) {
    var head = "Tracing %s. Ctrl-C stops.".formatted(Count.of(start.nodes().size(), "node"));
    var drives =
        slow(start.latency(), LatencyReport.Node::drives)
            .map(one -> drive(one.calls().name(), one.node()) + ": " + one.times());
    var peers =
        slow(start.latency(), LatencyReport.Node::peers)
            .map(
                one ->
                    "peer %s, called by %s: %s"
                        .formatted(shortId(one.calls().name()), shortId(one.node()), one.times()));
    return Stream.concat(
        Stream.of(head),
        Stream.concat(drives, peers).map(line -> "Slow in the last minute: " + line));
  }

  private static Stream<Slow> slow(
      LatencyReport report, Function<LatencyReport.Node, List<LatencyReport.Calls>> kind) {
    return report.nodes().stream()
        .flatMap(node -> kind.apply(node).stream().map(calls -> new Slow(node.node(), calls)))
        .filter(one -> one.calls().slow())
        .sorted(Comparator.comparingDouble(one -> -one.calls().meanMs()))
        .limit(SLOW_LINES_MAX);
  }

  private static List<String> request(TraceEvent.Request request, ZoneId zone) {
    var lines = new ArrayList<String>();
    lines.add(
        "%s %s %s %d%s %s %s  %s %s%s"
            .formatted(
                TIME.format(Instant.parse(request.time()).atZone(zone)),
                shortId(request.node()),
                request.id(),
                request.status(),
                request.error() == null ? "" : " " + request.error(),
                duration(request.ms()),
                request.client(),
                request.operation(),
                Objects.requireNonNullElse(request.bucket(), ""),
                request.key() == null ? "" : "/" + request.key()));
    var slowest = request.slowest();
    if (slowest.map(TraceEvent.StepTime::ms).orElse(request.ms()) >= NOTABLE_MS) {
      lines.add(
          INDENT
              + "slowest: "
              + slowest
                  .map(TraceText::step)
                  .orElse("none of these; the client, the network or the CPU"));
    }
    var line = "";
    for (var step : request.steps()) {
      var text = step(step);
      if (!line.isEmpty() && line.length() + text.length() > WIDTH) {
        lines.add(line);
        line = "";
      }
      line += (line.isEmpty() ? INDENT : " | ") + text;
    }
    if (!line.isEmpty()) {
      lines.add(line);
    }
    return lines;
  }

  private static String step(TraceEvent.StepTime time) {
    if (time.work() == null) {
      return time.step() + " " + duration(time.ms());
    }
    var notes = new ArrayList<String>();
    if (time.calls() > 1) {
      notes.add(Count.of(time.calls(), "call"));
    }
    if (time.failures() > 0) {
      notes.add(time.failures() + " failed");
    }
    if (!time.state().equals("done")) {
      notes.add(time.state());
    }
    return "%s %s %s%s"
        .formatted(
            time.drive() == null
                ? "peer " + shortId(time.node())
                : drive(time.drive(), time.node()),
            time.work(),
            duration(time.ms()),
            notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")");
  }

  private static String drive(String name, String node) {
    return "drive " + name + " on " + shortId(node);
  }

  private static String shortId(String node) {
    return node.substring(0, Math.min(ID_DIGITS, node.length()));
  }

  private static String duration(double ms) {
    return ms >= 10_000
        ? String.format(Locale.ROOT, "%.1fs", ms / 1000)
        : String.format(Locale.ROOT, ms >= 10 ? "%.0fms" : "%.1fms", ms);
  }
}
