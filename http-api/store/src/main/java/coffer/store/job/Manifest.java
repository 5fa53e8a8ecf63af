package coffer.store.job;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The origin of a job's tasks. Only the source of a re-encryption can be a directory bucket. */
public sealed interface Manifest {

  /**
   * The object that holds a manifest.
   *
   * @param etag without quotes
   */
  record Location(String bucket, String key, Optional<String> versionId, String etag) {}

  /** The meaning of a column, by its name in the API. */
  enum Field {
    Ignore,
    Bucket,
    Key,
    VersionId;

    /** Whether the columns have Bucket and Key once each, and VersionId at most once. */
    public static boolean nameOneObject(List<Field> columns) {
      return Collections.frequency(columns, Bucket) == 1
          && Collections.frequency(columns, Key) == 1
          && Collections.frequency(columns, VersionId) <= 1;
    }
  }

  /**
   * A file in the format {@code S3BatchOperations_CSV_20180820}.
   *
   * @param fields has Bucket and Key once each, and VersionId at most once; empty if the request
   *     names none
   */
  record Csv(Location location, List<Field> fields) implements Manifest {
    public Csv {
      fields = List.copyOf(fields);
    }
  }

  /** The {@code manifest.json} of an inventory report in CSV. */
  record Inventory(Location location) implements Manifest {}

  /**
   * The objects of a bucket that match a filter.
   *
   * @param allVersions whether noncurrent versions count too; delete markers never do
   * @param output where the list is saved, if it is
   */
  record Generated(
      String bucket,
      Optional<String> expectedOwner,
      boolean allVersions,
      ObjectFilter filter,
      Optional<Destination> output)
      implements Manifest {}
}
