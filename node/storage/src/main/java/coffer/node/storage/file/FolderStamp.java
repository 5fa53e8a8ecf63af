package coffer.node.storage.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What changes whenever a folder gains or loses a file, or is replaced.
 *
 * @param changedNanos its ctime, which unlike its mtime no copy or restore can set back
 */
public record FolderStamp(long inode, long changedNanos) {
  /** More than the steps in which any file system counts time. */
  private static final Duration TICK_MAX = Duration.ofSeconds(3);

  static Optional<FolderStamp> of(Path folder) throws IOException {
    try {
      var found = Files.readAttributes(folder, "unix:ino,ctime");
      var changed = (FileTime) Objects.requireNonNull(found.get("ctime"));
      var inode = (Long) Objects.requireNonNull(found.get("ino"));
      return Optional.of(new FolderStamp(inode, changed.to(TimeUnit.NANOSECONDS)));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    }
  }

  /** Whether a change from now on is sure to give the folder another stamp. */
  public boolean isSettled(Instant now) {
    return Instant.EPOCH.plusNanos(changedNanos).plus(TICK_MAX).isBefore(now);
  }
}
