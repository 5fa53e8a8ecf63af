package coffer.node.peer;

import coffer.durable.DurableFile;
import coffer.durable.ProcessUser;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The folder in memory that has the sockets of a read-only data folder. It is not in {@code /tmp},
 * of which a service may have a private one.
 */
public final class SocketFolder {
  public static final Path MEMORY = Path.of("/dev/shm");

  /** A node listens where this symbolic link in its folder leads, if there is one. */
  public static final String LINK = "sockets";

  private SocketFolder() {}

  /** Creates the folder, unless an earlier start has left it. */
  public static Path create(Path data) throws IOException {
    var folder = pathFor(data);
    DurableFile.createFolders(folder);

    return find(data)
        .orElseThrow(() -> new IOException(folder + " is open to another user: delete it"));
  }

  /**
   * Any user can create a folder of that name, so it counts only if its owner can read the store.
   */
  static Optional<Path> find(Path data) {
    try {
      var folder = pathFor(data);
      var trusted = List.of("root", ProcessUser.name(), Files.getOwner(data).getName());
      return trusted.contains(Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).getName())
              && PrivateFile.isOwnerOnly(folder)
          ? Optional.of(folder)
          : Optional.empty();
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  private static Path pathFor(Path data) throws IOException {
    return MEMORY.resolve(
        "coffer-%s-%s"
            .formatted(Files.getAttribute(data, "unix:dev"), Files.getAttribute(data, "unix:ino")));
  }
}
