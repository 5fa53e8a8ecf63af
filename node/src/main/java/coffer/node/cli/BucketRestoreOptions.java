package coffer.node.cli;

import coffer.node.backup.restore.BucketRestore.Request;
import coffer.node.backup.restore.BucketRestore.Result;
import coffer.node.config.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code coffer restore} for a single bucket, and what it says at the end. */
final class BucketRestoreOptions {
  @Option(
      names = "--bucket",
      paramLabel = "NAME",
      description = "restores only this bucket, into the cluster of a running node")
  private @Nullable String bucket;

  @Option(
      names = "--prefix",
      paramLabel = "PREFIX",
      description = "with --bucket: only the keys that begin so")
  private @Nullable String prefix;

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description = "with --bucket: into the bucket of this name, created if there is none")
  private @Nullable String as;

  @Option(
      names = "--overwrite",
      description = "with --bucket: replaces objects that exist (default: they stay)")
  private boolean overwrite;

  @Option(
      names = "--with-keys",
      description = "with --bucket: also restores the objects' KMS keys that the cluster lacks")
  private boolean withKeys;

  /** Empty for a whole backup. */
  Optional<Request> request(boolean skipDamaged) {
    if (bucket != null) {
      return Optional.of(
          new Request(
              bucket,
              Objects.requireNonNullElse(prefix, ""),
              Objects.requireNonNullElse(as, bucket),
              overwrite,
              withKeys,
              skipDamaged));
    }
    if (prefix != null || as != null || overwrite || withKeys) {
      throw new StartException("--prefix, --as, --overwrite and --with-keys need --bucket");
    }
    return Optional.empty();
  }

  static List<String> summary(String backup, Request request, Result result) {
    var lines = new ArrayList<String>();
    if (result.created()) {
      boolean same = request.as().equals(request.bucket());
      lines.add(
          "created the bucket "
              + request.as()
              + (same ? "" : ", without policy and lifecycle rules"));
    }
    lines.add(
        "restored %,d objects and versions of %s from backup %s into %s; %,d were there already"
            .formatted(result.restored(), request.bucket(), backup, request.as(), result.there()));
    if (result.kept() > 0) {
      lines.add(
          "%,d have other content now, which stays%s"
              .formatted(
                  result.kept(),
                  request.overwrite() ? "" : ": --overwrite replaces it, --as restores beside it"));
    }
    if (result.unversioned() > 0) {
      lines.add(
          "%,d older versions were not restored, since %s has no versioning"
              .formatted(result.unversioned(), request.as()));
    }
    if (result.expiring() && result.restored() > 0) {
      lines.add("the objects keep their dates: the bucket's lifecycle rules may delete them soon");
    }
    return lines;
  }
}
