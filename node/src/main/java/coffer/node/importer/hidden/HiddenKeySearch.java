package coffer.node.importer.hidden;

import coffer.node.importer.report.Report;
import coffer.node.importer.side.Limits;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.node.importer.side.Workers;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Looks for {@link HiddenKeys} on MinIO's drives.
 *
 * @param isSkipped whether the user does without it
 * @param gaps is given the subject and the reason of whatever may have been missed
 */
public record HiddenKeySearch(
    boolean isSkipped,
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
    gaps.accept(
        subject,
        RULE
            + ", and such keys can be found only with its admin API and the right admin:*"
            + " (--skip-hidden-keys does without them)");
    return HiddenKeys.UNKNOWN;
  }
}
