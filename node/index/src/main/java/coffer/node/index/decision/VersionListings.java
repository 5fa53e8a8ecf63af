package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.object.Objects.VersionListing;
import coffer.store.object.Objects.VersionQuery;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A page of a version listing: keys in byte order, and for each key the latest version first. Pure,
 * and used once.
 */
final class VersionListings implements AutoCloseable {
  private final VersionQuery query;
  private final PageRoom room;
  private final Rollup objects;
  private final Rollup older;
  private final List<ListedVersion> versions = new ArrayList<>();
  private final List<String> prefixes = new ArrayList<>();

  /** The previous key, listed or skipped; its further versions are not the latest. */
  private byte[] keyBefore = {};

  /** The id of the previous version, also of one whose id is {@code null}. */
  private Optional<String> versionBefore = Optional.empty();

  private VersionListings(IndexView view, VersionQuery query) {
    this.query = query;
    room = new PageRoom(query.limit());
    var bucket = query.bucket().id();
    var prefix = RowKeys.utf8(query.prefix());
    var delimiter = RowKeys.utf8(query.delimiter());
    objects = new ObjectRollup(view, bucket, prefix, delimiter);
    older = new VersionRollup(view, bucket, prefix, delimiter);
  }

  static VersionListing page(IndexView view, VersionQuery query) {
    BucketDecisions.require(view, query.bucket());
    try (var listing = new VersionListings(view, query)) {
      listing.start(view);
      return listing.page();
    }
  }

  private void start(IndexView view) {
    var after = RowKeys.utf8(query.after());
    var version =
        query
            .afterVersionId()
            .flatMap(id -> VersionDecisions.orderOf(view, query.bucket(), query.after(), id));
    for (var names : List.of(objects, older)) {
      if (names == older && after.length > 0 && Arrays.equals(keyBefore, after) && isPlain()) {
        // Not from the key's first row: the database would pass over all that were deleted.
        older.seek(nextVersion(version));
      } else {
        names.start(after);
      }
      if (after.length > 0 && names.valid() && !isAfter(names, after, version)) {
        keyBefore = names.name();
        if (names == older) {
          older.seek(nextVersion(version));
        }
      }
      while (after.length > 0 && names.valid() && !isAfter(names, after, version)) {
        names.next();
      }
    }
  }

  private boolean isPlain() {
    return query.delimiter().isEmpty();
  }

  /** The row of the last version of the page before, or the end of its key's rows. */
  private byte[] nextVersion(Optional<Long> order) {
    var bucket = query.bucket().id();
    return order
        .map(asked -> RowKeys.version(bucket, query.after(), asked))
        .orElseGet(() -> RowKeys.prefixEnd(RowKeys.versions(bucket, query.after())));
  }

  /** Compares by order, since the last version of the previous page may have been deleted. */
  private boolean isAfter(Rollup names, byte[] after, Optional<Long> version) {
    var order = Arrays.compareUnsigned(names.name(), after);
    return order != 0 || names.isCommonPrefix()
        ? order > 0
        : version.filter(asked -> row(names).version().order() < asked).isPresent();
  }

  private VersionListing page() {
    while (objects.valid() || older.valid()) {
      if (room.isFull()) {
        return new VersionListing(versions, prefixes, Optional.of(text(keyBefore)), versionBefore);
      }
      var order = compare();
      var next = order <= 0 ? objects : older;
      if (next.isCommonPrefix()) {
        prefixes.add(text(next.name()));
        room.take(next.name());
        versionBefore = Optional.empty();
      } else {
        list(next);
      }
      keyBefore = next.name();
      // Both have the same common prefix.
      if (order == 0 && next.isCommonPrefix()) {
        older.next();
      }
      next.next();
    }
    return new VersionListing(versions, prefixes, Optional.empty(), Optional.empty());
  }

  /** Compares by name; an exhausted iterator sorts last. */
  private int compare() {
    if (!objects.valid()) {
      return 1;
    }
    return older.valid() ? Arrays.compareUnsigned(objects.name(), older.name()) : -1;
  }

  private VersionRow row(Rollup names) {
    var key = text(names.name());
    var value = names.cursor().value();
    return names == objects
        ? VersionRow.of(ObjectRow.decode(key, value))
        : VersionRow.decode(key, value);
  }

  private void list(Rollup names) {
    var row = row(names);
    var latest = !Arrays.equals(names.name(), keyBefore);
    versions.add(
        new ListedVersion(
            text(names.name()),
            row.version().id(),
            latest,
            row.made(),
            row.object().map(ObjectRow::info),
            Optional.of(row.replication().text())
                .filter(text -> row.object().isEmpty() && !text.isEmpty())));
    versionBefore = Optional.of(row.version().position());
    versions
        .getLast()
        .object()
        .ifPresentOrElse(
            object -> room.take(names.name(), object.headers(), object.encryption()),
            () -> room.take(names.name()));
  }

  private static String text(byte[] name) {
    return new String(name, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    objects.close();
    older.close();
  }
}
