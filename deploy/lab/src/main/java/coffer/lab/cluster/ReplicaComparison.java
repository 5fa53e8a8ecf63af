package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A comparison of the data of stopped nodes, as printed by {@code coffer.node.digest.Digests}. The
 * rows of an index group must be the same on all its nodes, and each blob that a row refers to must
 * pass {@link BlobPieces}.
 */
final class ReplicaComparison {
  private static final int BLOB_DIGITS = 32;

  /** The groups whose blobs may be on any node. */
  private static final Set<String> OF_REGION = Set.of("region", "objects");

  /** Every stored byte is read and hashed, gigabytes after a long run. */
  private static final Duration READING_MAX = Duration.ofMinutes(30);

  private record Rows(String applied, String digest) {}

  /** The contents of a node. */
  private record Contents(Map<String, Rows> rows, Map<String, String> groupOfRun) {}

  private final Topology topology;
  private final Map<NodeId, Contents> nodes = new TreeMap<>(NodeId.ORDER);

  private final Map<String, List<BlobPieces.Piece>> pieces = new HashMap<>();

  ReplicaComparison(Topology topology) {
    this.topology = topology;
  }

  /**
   * Reads the data of a stopped node. For several threads at once.
   *
   * @throws IOException if it cannot be read
   */
  void add(NodeId node, ProductCommand product, List<Path> folders) throws IOException {
    var digests = product.withMain("coffer.node.digest.Digests");
    var words = digests.words(List.of(), folders.stream().map(Path::toString).toList());
    var result = SystemCommand.attempt(Map.of(), words, READING_MAX);
    if (result.exit() != 0) {
      throw new IOException(node + ": " + result.output());
    }
    add(node, result.output());
  }

  /**
   * @param printed by {@code Digests}
   */
  synchronized void add(NodeId node, String printed) {
    var contents = new Contents(new HashMap<>(), new HashMap<>());
    var drive = new DriveId(node, 1);
    for (var line : printed.lines().toList()) {
      var words = line.split(" ");
      switch (words[0]) {
        case "rows" -> contents.rows().put(group(node, words[1]), new Rows(words[2], words[3]));
        case "refers" -> contents.groupOfRun().put(words[2], group(node, words[1]));
        case "drive" -> drive = new DriveId(node, Integer.parseInt(words[1]));
        case "run" -> {
          int end = Math.min(BLOB_DIGITS, words[1].length());
          pieces
              .computeIfAbsent(words[1].substring(0, end), blob -> new ArrayList<>())
              .add(
                  new BlobPieces.Piece(
                      drive,
                      words[1].substring(end),
                      words[2] + " " + words[3],
                      words.length > 4 ? words[4] : ""));
        }
        default -> {
          // Output of libraries.
        }
      }
    }
    nodes.put(node, contents);
  }

  private static String group(NodeId node, String kind) {
    return OF_REGION.contains(kind) ? kind : node.zoneName();
  }

  /** Whether replicas have applied different numbers of log entries, and so may differ. */
  boolean someAreBehind() {
    return groups().values().stream()
        .anyMatch(replicas -> replicas.values().stream().map(Rows::applied).distinct().count() > 1);
  }

  List<String> differences() {
    var offences = new ArrayList<String>();
    groups()
        .forEach(
            (group, replicas) -> {
              if (replicas.values().stream().map(Rows::digest).distinct().count() > 1) {
                offences.add("the rows of " + group + " differ: " + replicas);
              }
            });
    referred().forEach((run, group) -> judge(run, group, offences));
    return offences;
  }

  private Map<String, Map<NodeId, Rows>> groups() {
    var groups = new TreeMap<String, Map<NodeId, Rows>>();
    nodes.forEach(
        (node, contents) ->
            contents
                .rows()
                .forEach(
                    (group, rows) ->
                        groups
                            .computeIfAbsent(group, any -> new TreeMap<>(NodeId.ORDER))
                            .put(node, rows)));
    return groups;
  }

  private Map<String, String> referred() {
    var runs = new TreeMap<String, String>();
    nodes.values().forEach(contents -> runs.putAll(contents.groupOfRun()));
    return runs;
  }

  private void judge(String blob, String group, List<String> offences) {
    var homes =
        topology.nodes().stream()
            .filter(node -> OF_REGION.contains(group) || node.zoneName().equals(group))
            .toList();
    var held =
        pieces.getOrDefault(blob, List.of()).stream()
            .filter(piece -> homes.contains(piece.drive().node()))
            .toList();
    new BlobPieces(topology, homes, held)
        .offences()
        .forEach(offence -> offences.add(offence.formatted(blob + " of " + group)));
  }
}
