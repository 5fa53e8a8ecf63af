package coffer.durable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process of root from leaving files that the owner of a store cannot use. For any other
 * user, all methods do nothing.
 */
public final class FolderOwner {
  private static final Logger LOG = LoggerFactory.getLogger(FolderOwner.class);
  private static final String UID = "unix:uid";
  private static final int FIRST_LOGIN_UID = 1000;

  /** The user of Coffer's container image, and nobody. */
  private static final Set<Integer> SERVICE_UIDS = Set.of(10001, 65534);

  /**
   * The owner of these files owns the data folder or drive; its mount point may be another user's.
   */
  private static final List<String> IDENTITIES =
      List.of("identity", "identity.copy", "drive", "drive.copy");

  private static final boolean IS_ROOT =
      ProcessUser.name().equals("root") || ProcessUser.name().equals("0");

  private FolderOwner() {}

  /**
   * Why this process must not run a node in a data folder or drive that is in use, as a sentence.
   */
  public static Optional<String> objection(Path folder) {
    return IS_ROOT
        ? identityIn(folder).flatMap(identity -> objection(folder, identity))
        : Optional.empty();
  }

  /**
   * As {@link #objection(Path)}, and also for the empty folder of a service's account. Root may
   * begin a store in a person's folder, as it does in a container with a bind mount.
   */
  public static Optional<String> objectionEvenIfNew(Path folder) {
    if (!IS_ROOT || identityIn(folder).isPresent()) {
      return objection(folder);
    }
    var objection = objection(folder, folder);
    if (objection.isEmpty() || belongsToService(folder)) {
      return objection;
    }
    LOG.warn(
        "{} belongs to another user, but only root will be able to use the store in it", folder);
    return Optional.empty();
  }

  private static boolean belongsToService(Path folder) {
    try {
      int uid = uid(folder);
      return uid < FIRST_LOGIN_UID || SERVICE_UIDS.contains(uid);
    } catch (IOException gone) {
      return false;
    }
  }

  private static Optional<String> objection(Path folder, Path owned) {
    try {
      if (uid(owned) == 0 || uid(owned) == uidOfNewFiles(folder)) {
        return Optional.empty();
      }
      return Optional.of(
          ("%1$s belongs to the user %2$s, who could not use the files that root would write there."
               + " Run the command as that user (sudo -u %2$s), or give the folder to root (chown"
               + " -R root %1$s)")
              .formatted(folder, Files.getOwner(owned).getName()));
    } catch (IOException missingOrReadOnly) {
      return Optional.empty();
    }
  }

  /** Network and shared file systems may give root's files to another user. */
  private static int uidOfNewFiles(Path folder) throws IOException {
    var trial = Files.createTempFile(folder, "owner", null);
    try {
      return uid(trial);
    } finally {
      Files.delete(trial);
    }
  }

  /** Gives a new file in a data folder or drive, or one level below, to the owner of the store. */
  public static void giveToStore(Path created) throws IOException {
    var folder = created.toAbsolutePath().resolveSibling("");
    if (IS_ROOT && uid(folder) != 0) {
      var identity = identityIn(folder).or(() -> identityIn(folder.resolveSibling("")));
      if (identity.isPresent() && uid(identity.get()) == uid(folder)) {
        giveToOwnerOf(folder, created);
      }
    }
  }

  /** Gives a new file or folder to the owner of a folder. */
  public static void giveToOwnerOf(Path folder, Path created) {
    try {
      if (IS_ROOT && uid(folder) != 0 && uid(created) == 0) {
        Files.setAttribute(created, UID, uid(folder), LinkOption.NOFOLLOW_LINKS);
      }
    } catch (IOException refused) {
      // Some file systems and containers do not let root change owners. The file is still of use.
    }
  }

  private static Optional<Path> identityIn(Path folder) {
    return IDENTITIES.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst();
  }

  private static int uid(Path file) throws IOException {
    return (int) Files.getAttribute(file, UID);
  }
}
