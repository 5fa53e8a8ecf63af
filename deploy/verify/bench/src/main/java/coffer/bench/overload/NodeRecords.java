package coffer.bench.overload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The elections, restarts and pauses that nodes of Coffer have recorded in their files. Polling
 * would miss those that are over quickly.
 */
final class NodeRecords implements Store.Records {
  private static final Pattern TERM = Pattern.compile("(?m)^term=(\\d+)");
  private static final Pattern RESTART = Pattern.compile("restarting the node");
  private static final Pattern PAUSE = Pattern.compile("Total: (\\d+) ns");

  /**
   * The files of a node.
   *
   * @param pauses the JVM's log of safepoints, which include the pauses of every collector
   */
  record NodeFiles(Path data, Path log, Path pauses) {}

  private final List<NodeFiles> nodes;
  private final Map<String, Long> termsBefore;
  private final Map<Path, Long> lengthsBefore = new HashMap<>();

  NodeRecords(List<NodeFiles> nodes) throws IOException {
    this.nodes = List.copyOf(nodes);
    this.termsBefore = terms();
    for (var node : nodes) {
      for (var file : List.of(node.log, node.pauses)) {
        lengthsBefore.put(file, Files.exists(file) ? Files.size(file) : 0);
      }
    }
  }

  @Override
  public Map<Figure, Double> read() throws IOException {
    var figures = new EnumMap<Figure, Double>(Figure.class);
    terms()
        .forEach(
            (group, term) ->
                figures.merge(
                    Figure.ELECTIONS,
                    // A group that is formed meanwhile needs its first election.
                    (double) Math.max(0, term - termsBefore.getOrDefault(group, 1L)),
                    Double::sum));
    for (var node : nodes) {
      long restarts = RESTART.matcher(appended(node.log)).results().count();
      figures.merge(Figure.RESTARTS, (double) restarts, Double::sum);
      if (Files.exists(node.pauses)) {
        long nanos = highest(PAUSE, appended(node.pauses));
        figures.merge(Figure.PAUSE_SECONDS, (double) nanos / 1e9, Math::max);
      }
    }
    return figures;
  }

  /** Returns the highest term of each Raft group. Each election begins a new one. */
  private Map<String, Long> terms() throws IOException {
    var terms = new HashMap<String, Long>();
    for (var node : nodes) {
      try (var groups = Files.newDirectoryStream(node.data.resolve("raft"), Files::isDirectory)) {
        for (var group : groups) {
          try {
            long term = highest(TERM, Files.readString(group.resolve("current/raft-meta")));
            terms.merge(group.getFileName().toString(), term, Math::max);
          } catch (NoSuchFileException notYet) {
            // The node has not voted in this group.
          }
        }
      }
    }
    return terms;
  }

  private static long highest(Pattern number, String text) {
    return number
        .matcher(text)
        .results()
        .mapToLong(one -> Long.parseLong(one.group(1)))
        .max()
        .orElse(0);
  }

  private String appended(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      in.skipNBytes(lengthsBefore.getOrDefault(file, 0L));
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }
}
