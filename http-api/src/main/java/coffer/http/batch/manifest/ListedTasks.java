package coffer.http.batch.manifest;

import coffer.store.bucket.Bucket;
import coffer.store.job.JobException;
import coffer.store.job.JobObjects;
import coffer.store.job.Manifest;
import coffer.store.job.Task;
import coffer.store.job.TaskSource;
import coffer.store.object.Objects;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The tasks of a generated manifest: a page of a listing at a time, prefix by prefix. */
final class ListedTasks implements TaskSource {
  private final JobObjects objects;
  private final Bucket bucket;
  private final boolean allVersions;
  private final ObjectSelection selection;
  private final List<String> prefixes;
  private Position position;

  /**
   * @param prefix its number, from 0
   */
  record Position(String bucketId, int prefix, String after, @Nullable String afterVersion) {}

  ListedTasks(Manifest.Generated manifest, Optional<String> saved, JobObjects objects) {
    this.objects = objects;
    this.bucket = objects.source(manifest);
    this.allVersions = manifest.allVersions();
    this.selection = new ObjectSelection(manifest.filter(), bucket);
    this.prefixes = selection.prefixes();
    this.position =
        saved
            .map(text -> Json.read(text, Position.class))
            .orElse(new Position(bucket.id(), 0, "", null));
    if (!position.bucketId().equals(bucket.id())) {
      throw new JobException(
          "NoSuchBucket", "The bucket " + bucket.name() + " was deleted while it was listed.");
    }
  }

  /** Always lists versions, since a listing of current objects lacks their ids. */
  @Override
  public Page next() {
    var page =
        objects.listVersions(
            new Objects.VersionQuery(
                bucket,
                prefixes.get(position.prefix()),
                "",
                position.after(),
                Optional.ofNullable(position.afterVersion()),
                PAGE_TASKS_MAX));
    advance(page.next(), page.nextVersionId());
    var tasks =
        page.versions().stream()
            .filter(version -> allVersions || version.latest())
            .filter(version -> version.object().filter(selection::has).isPresent())
            .map(one -> new Task(bucket.name(), one.key(), Optional.of(one.versionId())))
            .toList();
    boolean more = position.prefix() < prefixes.size();
    return new Page(tasks, 0, more ? Optional.of(Json.write(position)) : Optional.empty());
  }

  private void advance(Optional<String> key, Optional<String> version) {
    position =
        key.isPresent()
            ? new Position(bucket.id(), position.prefix(), key.get(), version.orElse(null))
            : new Position(bucket.id(), position.prefix() + 1, "", null);
  }

  @Override
  public void close() {}
}
