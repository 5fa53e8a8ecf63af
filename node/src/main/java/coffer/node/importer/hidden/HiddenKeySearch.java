package coffer.node.importer.hidden;

import coffer.node.client.RemoteFailure;
import coffer.node.client.listing.Listing;
import coffer.node.importer.report.Report;
import coffer.node.importer.side.Limits;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.node.importer.side.Workers;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Looks for {@link HiddenKeys} on MinIO's drives, or else for a sign of them in its count of
 * objects.
 *
 * @param isSkipped whether the user does without it
 * @param isRequired whether it is a gap if MinIO refuses the search
 * @param gaps is given the subject and the reason of whatever may have been missed
 */
public record HiddenKeySearch(
    boolean isSkipped,
    boolean isRequired,
    Workers workers,
    Limits limits,
    Report report,
    BiConsumer<String, String> gaps) {
  private static final String RULE = "MinIO does not list a/b while a exists";

  public HiddenKeys in(Side source, String bucket, boolean versioned) {
    if (!source.isMinio(bucket)) {
      return HiddenKeys.NONE;
    }
    var subject = "bucket " + bucket;
    if (isSkipped) {
      report.note(subject, RULE + ", and the search for such keys was skipped");
      return HiddenKeys.UNKNOWN;
    }
    var listing = Listings.plain(source, bucket, versioned, "");
    Optional<DriveFiles> files;
    try {
      files = DriveFiles.of(source);
    } catch (SideFailure failed) {
      gaps.accept(subject, "in the search for hidden keys, " + failed.getMessage());
      return HiddenKeys.UNKNOWN;
    }
    if (files.isPresent()) {
      return new DriveSearch(this, source, bucket, versioned).run(files.get(), listing);
    }
    var reason =
        RULE + ", and such keys can be found only with its admin API and the right admin:*";
    if (isRequired) {
      gaps.accept(subject, reason + " (--skip-hidden-keys does without them)");
    } else {
      report.note(subject, reason);
    }
    compareCount(source, bucket, listing);
    return HiddenKeys.UNKNOWN;
  }

  /** The count proves nothing: it lags, and includes hidden keys only if MinIO has one drive. */
  private void compareCount(Side source, String bucket, Listing listing) {
    JsonNode usage;
    try {
      usage =
          new ObjectMapper()
              .readTree(
                  source.client().send("GET", "/minio/admin/v3/datausageinfo", Map.of()).body());
    } catch (RemoteFailure | IOException unavailable) {
      return;
    }
    long counted = usage.path("bucketsUsageInfo").path(bucket).path("objectsCount").asLong();
    long listed = 0;
    while (listed < counted && listing.next().isPresent()) {
      listed++;
    }
    if (listed < counted) {
      gaps.accept(
          "bucket " + bucket,
          "MinIO lists %s keys, but counted %s at %s: the rest is hidden, or the count is stale"
              .formatted(listed, counted, usage.path("lastUpdate").asText()));
    }
  }
}
