package coffer.http.batch.manifest;

import static coffer.http.batch.manifest.RowException.shown;

import coffer.store.bucket.BucketNames;
import coffer.store.job.Manifest.Field;
import coffer.store.job.Task;
import coffer.store.job.TaskSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The tasks in rows of CSV, and the rules that hold for all rows of a manifest. */
final class RowTasks {
  private static final List<Field> USUAL = List.of(Field.Bucket, Field.Key, Field.VersionId);
  private static final int REPORT_COLUMNS = 7;
  private static final Set<String> TASK_STATUSES = Set.of("succeeded", "failed");

  /** A page ends after so many bytes of rows, which is what its reading is paced as. */
  private static final int PAGE_BYTES = 1 << 20;

  private final List<Field> fields;
  private final int required;
  private final Optional<String> absentVersion;
  private @Nullable First first;

  /** What the first row has set for the others. */
  record First(String bucket, boolean versioned) {}

  private RowTasks(
      List<Field> fields, int required, Optional<String> absentVersion, @Nullable First first) {
    this.fields = fields;
    this.required = required;
    this.absentVersion = absentVersion;
    this.first = first;
  }

  /**
   * @param fields empty for a bucket, a key and perhaps a version
   */
  static RowTasks ofCsv(List<Field> fields, @Nullable First first) {
    var columns = fields.isEmpty() ? USUAL : fields;
    // Spreadsheets leave out empty cells at the end of a row.
    int required = Math.max(columns.indexOf(Field.Bucket), columns.indexOf(Field.Key)) + 1;
    return new RowTasks(columns, required, Optional.empty(), first);
  }

  /** AWS's inventories have no id for the version {@code null}. */
  static RowTasks ofInventory(List<Field> fields, @Nullable First first) {
    var absent = fields.contains(Field.VersionId) ? Optional.of("null") : Optional.<String>empty();
    return new RowTasks(fields, fields.size(), absent, first);
  }

  @Nullable First first() {
    return first;
  }

  /**
   * Reads a page of rows, and leaves its position to the caller.
   *
   * @param file follows the line number in the reason of a failure
   */
  TaskSource.Page page(CsvRows rows, String file) throws IOException {
    var tasks = new ArrayList<Task>();
    long end = rows.place().offset() + PAGE_BYTES;
    int count = 0;
    for (;
        count < TaskSource.PAGE_TASKS_MAX && rows.place().offset() < end && rows.hasNext();
        count++) {
      long line = rows.place().line();
      try {
        var cells = rows.next();
        if (!isEmpty(cells)) {
          tasks.add(task(withoutResult(cells)));
        }
      } catch (RowException wrong) {
        throw ManifestObjects.invalid("Line " + line + file + ": " + wrong.getMessage());
      }
    }
    return new TaskSource.Page(tasks, count - tasks.size(), Optional.empty());
  }

  /** So that a completion report can be the next manifest as it is. */
  private List<String> withoutResult(List<String> cells) {
    boolean isReport =
        cells.size() == REPORT_COLUMNS
            && fields.size() <= USUAL.size()
            && TASK_STATUSES.contains(cells.get(USUAL.size()));
    return isReport ? cells.subList(0, USUAL.size()) : cells;
  }

  private Task task(List<String> cells) {
    requireColumns(cells);
    var bucket = bucket(Cells.trimmed(cell(cells, Field.Bucket)));
    var version =
        Optional.of(Cells.trimmed(cell(cells, Field.VersionId)))
            .filter(id -> !id.isEmpty())
            .map(Cells::versionId)
            .or(() -> absentVersion);
    if (first == null) {
      first = new First(bucket, version.isPresent());
    } else if (first.versioned() != version.isPresent()) {
      throw new RowException(
          (version.isPresent()
                  ? "The row has a version ID, but the first has none."
                  : "The row has no version ID, but the first has one.")
              + " Give one to all rows or to none, and write a comma in a key as %2C.");
    }
    return new Task(bucket, Cells.key(cell(cells, Field.Key)), version);
  }

  private void requireColumns(List<String> cells) {
    if (cells.size() < required) {
      boolean otherSeparator = cells.getFirst().matches("(?s).*[,;\t|].*");
      throw new RowException(
          "The row has %d of %d columns: %s. %s"
              .formatted(
                  cells.size(),
                  required,
                  shown(String.join(",", cells)),
                  otherSeparator
                      ? "Separate the values of all rows by commas."
                      : "Each row needs a bucket and a key; a manifest has no title or comments."));
    }
    for (int column = fields.size(); column < cells.size(); column++) {
      if (!Cells.trimmed(cells.get(column)).isEmpty()) {
        throw new RowException(
            "Column %d has %s, but the manifest has %d fields. Write a comma in a key as %%2C, or add Ignore to Fields."
                .formatted(column + 1, shown(cells.get(column)), fields.size()));
      }
    }
  }

  private String bucket(String name) {
    if (first == null && !BucketNames.valid(name)) {
      throw new RowException(
          shown(name) + " is not the name of a bucket. A manifest has no header row.");
    }
    if (first != null && !first.bucket().equals(name)) {
      throw new RowException(
          "The bucket is %s, but that of the first row is %s. A manifest has one bucket, and no header row."
              .formatted(shown(name), shown(first.bucket())));
    }
    return name;
  }

  private String cell(List<String> cells, Field field) {
    int column = fields.indexOf(field);
    return column >= 0 && column < cells.size() ? cells.get(column) : "";
  }

  private static boolean isEmpty(List<String> cells) {
    return cells.stream().allMatch(cell -> Cells.trimmed(cell).isEmpty());
  }
}
