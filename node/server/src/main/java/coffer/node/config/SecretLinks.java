package coffer.node.config;

import coffer.durable.DurableFile;
import coffer.durable.FolderOwner;
import coffer.kms.rootkey.GeneratedKeyFile;
import coffer.kms.rootkey.RootKeys;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** The symbolic links by which a data folder or a mirror names the files in the host folder. */
public final class SecretLinks {
  public static final String KEY = RootKeys.GENERATED_FILE;
  public static final String CREDENTIALS = "root-credentials";
  public static final List<String> NAMES = List.of(KEY, CREDENTIALS);

  private SecretLinks() {}

  /** The file that has the content: the last target of the links, which need not exist. */
  public static Path target(Path link) {
    return GeneratedKeyFile.target(link);
  }

  /**
   * Whether the folder's own file system has the file or its copy, and not just a link or mount.
   */
  public static boolean isStored(Path file) throws IOException {
    return Files.exists(VitalFile.copyOf(file))
        || (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && !isMounted(file));
  }

  /** Whether the file is mounted from another file system, as the secret of a container is. */
  public static boolean isMounted(Path file) throws IOException {
    // On an overlay file system, files and folders have different devices.
    var sibling = file.resolveSibling("identity");
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        && Files.exists(sibling)
        && !Files.getAttribute(file, "unix:dev").equals(Files.getAttribute(sibling, "unix:dev"));
  }

  /**
   * Makes a link durably, and overwrites a file that has its name. Writes nothing if it is there.
   * Leaves a mounted file alone.
   */
  public static void set(Path link, Path target) throws IOException {
    if (isMounted(link) || link.toAbsolutePath().equals(target)) {
      return;
    }
    if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target)) {
      VitalFile.unprotect(link);
      return;
    }
    PrivateFile.erase(link);
    Files.createSymbolicLink(link, target);
    var folder = link.toAbsolutePath().resolveSibling("");
    FolderOwner.giveToOwnerOf(folder, link);
    DurableFile.forceFolder(folder);
  }
}
