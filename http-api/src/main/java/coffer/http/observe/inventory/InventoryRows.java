package coffer.http.observe.inventory;

import coffer.http.s3.configuration.InventoryConfiguration;
import coffer.http.s3.header.XmlDates;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.text.Csv;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;

/**
 * The rows of an inventory report in CSV, read from the bucket page by page. Keys are
 * percent-encoded, as in the reports of AWS. Not thread-safe.
 */
final class InventoryRows {
  private static final int PAGE = 1000;
  private static final int LOOKUPS_MAX = 32;

  private final Objects objects;
  private final Bucket bucket;
  private final InventoryConfiguration configuration;
  private final List<InventoryField> fields;
  private Optional<String> after;
  private Optional<String> afterVersion;

  /** The rows that the draft lacks. */
  InventoryRows(
      Objects objects, Bucket bucket, InventoryConfiguration configuration, ReportDraft draft) {
    this.after = Optional.ofNullable(draft.after());
    this.afterVersion = Optional.ofNullable(draft.afterVersion());
    this.objects = objects;
    this.bucket = bucket;
    this.configuration = configuration;
    this.fields =
        Stream.of(InventoryField.values())
            .filter(field -> configuration.fields().contains(field.name()))
            .toList();
  }

  /** The names of the columns. */
  String schema() {
    var names = configuration.allVersions() ? ", VersionId, IsLatest, IsDeleteMarker" : "";
    return "Bucket, Key"
        + names
        + fields.stream().map(field -> ", " + field).collect(Collectors.joining());
  }

  boolean hasMore() {
    return after.isPresent();
  }

  /** The draft with a file that ends with the last page that was read. */
  ReportDraft addTo(ReportDraft draft, ReportDraft.File file) {
    return draft.with(file, after, afterVersion);
  }

  /** Returns the rows of the next page; may be empty. */
  CompletionStage<ByteString> next() {
    return configuration.allVersions() ? versions() : current();
  }

  private CompletionStage<ByteString> current() {
    var query =
        new Objects.ListQuery(bucket, configuration.prefix(), "", after.orElseThrow(), PAGE, false);
    return objects
        .list(query)
        .thenCompose(
            page -> {
              after = page.next();
              return rows(
                  page.objects(), object -> whole(object, Optional.empty()).thenApply(this::row));
            });
  }

  private CompletionStage<ByteString> versions() {
    var query =
        new Objects.VersionQuery(
            bucket, configuration.prefix(), "", after.orElseThrow(), afterVersion, PAGE);
    return objects
        .listVersions(query)
        .thenCompose(
            page -> {
              after = page.next();
              afterVersion = page.nextVersionId();
              return rows(
                  page.versions(), version -> whole(version).thenApply(info -> row(version, info)));
            });
  }

  /** A row may need a look-up; only a few are under way, and only their rows are kept. */
  private static <T> CompletionStage<ByteString> rows(
      List<T> listed, Function<T, CompletionStage<StringBuilder>> row) {
    CompletionStage<StringBuilder> rows = CompletableFuture.completedFuture(new StringBuilder());
    for (var some : listed.stream().gather(Gatherers.windowFixed(LOOKUPS_MAX)).toList()) {
      rows =
          rows.thenCompose(
              before -> {
                CompletionStage<StringBuilder> text = CompletableFuture.completedFuture(before);
                for (var each : some) {
                  text = text.thenCombine(row.apply(each), StringBuilder::append);
                }
                return text;
              });
    }
    return rows.thenApply(InventoryRows::bytes);
  }

  private StringBuilder row(ObjectInfo object) {
    var text = new StringBuilder();
    start(text, object.key());
    return end(text, Optional.of(object), object.lastModified());
  }

  private StringBuilder row(ListedVersion version, Optional<ObjectInfo> object) {
    var text = new StringBuilder();
    start(text, version.key());
    value(text, version.versionId());
    value(text, Boolean.toString(version.latest()));
    value(text, Boolean.toString(version.object().isEmpty()));
    return end(text, object, version.lastModified());
  }

  private CompletionStage<Optional<ObjectInfo>> whole(ListedVersion version) {
    return version
        .object()
        .map(object -> whole(object, Optional.of(version.versionId())).thenApply(Optional::of))
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
  }

  /** Listings do not say whether an object has parts; with SSE-S3 its ETag does. */
  private CompletionStage<ObjectInfo> whole(ObjectInfo listed, Optional<String> versionId) {
    return fields.contains(InventoryField.IsMultipartUploaded)
            && listed.encryption().algorithm() != SseAlgorithm.AES256
        ? objects
            .find(bucket, listed.key(), versionId)
            .thenCompose(
                found ->
                    found
                        .filter(object -> object.partCount() > 0)
                        .map(InventoryRows::withLastPart)
                        .orElseGet(() -> CompletableFuture.completedFuture(listed)))
            .exceptionally(_ -> listed)
        : CompletableFuture.completedFuture(listed);
  }

  /** One part is enough, and the last one has come with the object's row. */
  private static CompletionStage<ObjectInfo> withLastPart(Objects.Handle object) {
    var info = object.info();
    return object
        .part(object.partCount() - 1)
        .thenApply(last -> info.withChecksums(info.checksum(), List.of(last.info())));
  }

  private void start(StringBuilder text, String key) {
    text.append(Csv.quoted(bucket.name()));
    value(text, Csv.name(key));
  }

  private StringBuilder end(StringBuilder text, Optional<ObjectInfo> object, Instant modified) {
    for (var field : fields) {
      value(
          text,
          object
              .map(info -> field.of(bucket, info))
              .orElseGet(
                  () -> field == InventoryField.LastModifiedDate ? XmlDates.millis(modified) : ""));
    }
    return text.append('\n');
  }

  private static void value(StringBuilder text, String value) {
    text.append(',').append(Csv.quoted(value));
  }

  private static ByteString bytes(StringBuilder text) {
    return ByteString.fromString(text.toString());
  }
}
