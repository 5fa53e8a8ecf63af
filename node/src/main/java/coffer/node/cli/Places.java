package coffer.node.cli;

import coffer.node.backup.format.SecondCopies;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.FolderPlace;
import coffer.node.backup.place.S3Place;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The places of backups that a command names. */
final class Places {
  private Places() {}

  static BackupPlace of(String option, @Nullable String named) {
    if (named == null || named.isBlank()) {
      throw new StartException(option + " needs a folder or s3://BUCKET/PREFIX");
    }
    if (named.startsWith("s3://")) {
      return new SecondCopies(new S3Place(named));
    }
    if (named.contains("://")) {
      throw new StartException(option + " " + named + ": only s3:// is supported");
    }
    return new SecondCopies(new FolderPlace(UserPath.of(named).toAbsolutePath()));
  }

  /** The folder of a place that {@link #of} has accepted; empty for a bucket. */
  static Optional<Path> folderOf(@Nullable String named) {
    return Optional.ofNullable(named).filter(name -> !name.contains("://")).map(UserPath::of);
  }
}
