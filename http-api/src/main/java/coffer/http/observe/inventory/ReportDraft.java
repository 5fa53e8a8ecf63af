package coffer.http.observe.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An inventory report without its manifest, as it is saved after each file.
 *
 * @param order identifies the source, the target and the configuration
 * @param startMillis when the report was begun
 * @param files those that are stored
 * @param after the key of the last row in them; null when no row follows
 * @param afterVersion the position of that row among the versions of its key
 */
record ReportDraft(
    String order,
    long startMillis,
    List<File> files,
    @Nullable String after,
    @Nullable String afterVersion) {

  /**
   * @param name of the object in the folder {@code data}
   */
  record File(String name, long size, String md5) {}

  ReportDraft {
    files = List.copyOf(files);
  }

  static ReportDraft empty(String order, long startMillis) {
    return new ReportDraft(order, startMillis, List.of(), "", null);
  }

  /** With one more file, whose rows end there. */
  ReportDraft with(File file, Optional<String> key, Optional<String> version) {
    var all = new ArrayList<>(files);
    all.add(file);
    return new ReportDraft(order, startMillis, all, key.orElse(null), version.orElse(null));
  }

  boolean hasAllRows() {
    return after == null;
  }
}
