package coffer.node.index.salvage;

import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowName;
import coffer.node.runtime.TerminalText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Tells the operator what a salvage has lost, by the names of buckets and objects. */
final class Losses {
  /** The other kinds of row are derived from these, or matter only for a short time. */
  static final List<Byte> RESTORED_KINDS =
      List.of(RowKeys.BUCKET, RowKeys.OBJECT, RowKeys.UPLOAD, RowKeys.KEY_RING, RowKeys.VERSION);

  private final Map<String, String> bucketNames = new HashMap<>();
  private final Consumer<String> report;
  private final List<Byte> reportedKinds;
  private long count;

  Losses(Consumer<String> report, List<Byte> reportedKinds) {
    this.reportedKinds = reportedKinds;
    this.report = report;
  }

  void addBucket(String id, String name) {
    bucketNames.put(id, name);
  }

  long count() {
    return count;
  }

  void ofRow(String what, byte[] key) {
    if (reportedKinds.contains(key[0])) {
      add(what + ": " + name(key));
    }
  }

  void ofRange(byte[] from, byte[] to) {
    Predicate<Byte> covered =
        kind -> (from.length == 0 || from[0] <= kind) && kind <= Byte.toUnsignedInt(to[0]);
    if (reportedKinds.stream().anyMatch(covered)) {
      add(
          "rows may be lost between %s and %s%s"
              .formatted(
                  from.length == 0 || from[0] == RowKeys.META
                      ? "the start of the index"
                      : name(from),
                  to[0] < 0 ? "the end of the index" : name(to),
                  reportedKinds.contains(RowKeys.KEY_RING) && covered.test(RowKeys.KEY_RING)
                      ? "; review users, policies and KMS keys before clients connect"
                      : ""));
    }
  }

  void add(String sentence) {
    count++;
    report.accept(TerminalText.escaped(sentence));
  }

  private String name(byte[] key) {
    var row = RowName.of(key);
    var bucket = bucketNames.get(row.bucketId());
    return bucket == null ? row.toString() : row.kind() + " " + bucket + "/" + row.name();
  }
}
