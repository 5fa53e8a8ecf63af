package coffer.node.cli;

import coffer.node.backup.restore.BucketRestore.Request;
import coffer.node.backup.restore.BucketRestore.Result;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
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
      description = "with --bucket: only objects whose keys have this prefix")
  private @Nullable String prefix;

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description = "with --bucket: restores into this bucket, which is created if necessary")
  private @Nullable String as;

  @Option(
      names = "--overwrite",
      description = "with --bucket: overwrites existing objects (default: keeps them)")
  private boolean overwrite;

  @Option(
      names = "--with-keys",
      description =
          "with --bucket: also restores the objects' KMS keys if the cluster does not have them")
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
              + (same
                  ? ""
                  : ", with the denials of %s, and without its policy's grants, events and replication"
                      .formatted(request.bucket())));
    }
    lines.add(
        "restored %s of %s from backup %s into %s; %,d already present"
            .formatted(
                Count.of(result.restored(), "object or version", "objects and versions"),
                request.bucket(),
                backup,
                request.as(),
                result.there()));
    if (result.kept() > 0) {
      lines.add(
          "kept %s whose content differs from the backup%s"
              .formatted(
                  Count.of(result.kept(), "object"),
                  request.overwrite()
                      ? ""
                      : ": use --overwrite to replace the content, or --as to restore into another"
                          + " bucket"));
    }
    if (result.unversioned() > 0) {
      lines.add(
          "%s not restored, because %s has no versioning"
              .formatted(
                  Count.of(result.unversioned(), "older version was", "older versions were"),
                  request.as()));
    }
    if (result.expiring() && result.created()) {
      lines.add(
          ("the lifecycle rules of %s are disabled, since they count from the objects' old dates."
                  + " To enable one, set its Status to Enabled in the console, or with aws s3api"
                  + " get-bucket-lifecycle-configuration and put-bucket-lifecycle-configuration")
              .formatted(request.as()));
    } else if (result.expiring() && result.restored() > 0) {
      lines.add("the objects keep their dates: the bucket's lifecycle rules may delete them soon");
    }
    return lines;
  }
}
