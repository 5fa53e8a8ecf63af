package coffer.http.batch.manifest;

import coffer.store.job.JobObjects;
import coffer.store.job.Manifest;
import coffer.store.job.TaskSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The tasks of a manifest in the format {@code S3BatchOperations_CSV_20180820}. */
final class CsvTasks implements TaskSource {
  private final InputStream content;
  private final CsvRows rows;
  private final RowTasks tasks;

  record Position(CsvRows.Place place, RowTasks.@Nullable First first) {}

  CsvTasks(Manifest.Csv manifest, Optional<String> position, JobObjects objects) {
    boolean bucketFirst =
        manifest.fields().isEmpty() || manifest.fields().getFirst() == Manifest.Field.Bucket;
    var top = bucketFirst ? CsvRows.Place.START_WITH_ANY_SEPARATOR : CsvRows.Place.START;
    var start =
        position.map(saved -> Json.read(saved, Position.class)).orElse(new Position(top, null));
    var object = ManifestObjects.pinned(manifest.location(), objects);
    this.content = ManifestObjects.read(object, start.place().offset(), objects);
    this.rows = new CsvRows(content, start.place());
    this.tasks = RowTasks.ofCsv(manifest.fields(), start.first());
  }

  @Override
  public Page next() {
    try {
      var page = tasks.page(rows, "");
      return page.before(
          rows.hasNext()
              ? Optional.of(Json.write(new Position(rows.place(), tasks.first())))
              : Optional.empty());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() {
    ManifestObjects.close(content);
  }
}
