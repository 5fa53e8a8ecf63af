package coffer.node.storage.drive;

import java.nio.file.Path;

/**
 * What a node remembers of a drive.
 *
 * @param seed the input of the hash that assigns pieces to the drive. It is the drive's id, or the
 *     seed of the drive that it has replaced, so that the same pieces belong on it
 * @param totalBytes the size of its file system, which is its weight
 */
record KnownDrive(String id, String seed, Role role, long totalBytes, Path path) {

  /** What the operator wants of a drive. */
  enum Role {
    /** New: takes its share of the pieces that the others have. */
    FILLING,
    ACTIVE,
    DRAINING,
    DRAINED,
    /** Remembered only while the settings name its path, so that no start adopts it again. */
    FORGOTTEN;

    boolean isLeaving() {
      return this != FILLING && this != ACTIVE;
    }
  }

  KnownDrive as(Role changed) {
    return new KnownDrive(id, seed, changed, totalBytes, path);
  }

  KnownDrive at(Path moved) {
    return new KnownDrive(id, seed, role, totalBytes, moved);
  }

  KnownDrive sized(long bytes) {
    return new KnownDrive(id, seed, role, bytes, path);
  }

  /** The drive that takes this one's place. */
  KnownDrive succeededBy(String otherId, Path otherPath) {
    return new KnownDrive(otherId, seed, Role.FILLING, totalBytes, otherPath);
  }
}
