package coffer.node.storage.drive;

import coffer.node.runtime.dispatch.SerialExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * The folders that someone without a shell on this machine may make a drive. The node writes and
 * deletes in a drive, and may mirror its root key there. So such a caller can only pick a folder
 * that the machine's owner has prepared, and learns no name of a file.
 */
public final class RemoteFolders {
  /**
   * The most folders that are inspected at a time. The inspection of a folder that hangs never
   * ends, so without a limit callers could use up the threads.
   */
  private static final int LOOKS_MAX = 4;

  /** The files by which a data folder and a further drive are known. */
  private static final List<String> MARKS = List.of("identity", DriveIdentity.FILE);

  private final List<Path> served;
  private final Semaphore looks = new Semaphore(LOOKS_MAX);

  /**
   * Creates the rule for a node.
   *
   * @param served the folders whose files clients can read through access points
   */
  public RemoteFolders(Collection<Path> served) {
    this.served = List.copyOf(served);
  }

  /**
   * Checks a folder that is not yet among the node's drives or in its settings. Blocks for some
   * seconds at most.
   *
   * @throws DriveException if it must not become a drive
   */
  public void require(Path folder) {
    if (!looks.tryAcquire()) {
      throw new DriveException("other folders that were named before still do not answer");
    }
    var look =
        CompletableFuture.supplyAsync(() -> objection(folder), new SerialExecutor())
            .whenComplete((_, _) -> looks.release());
    var objection =
        DriveSet.isDoneBy(look, System.nanoTime() + DriveTimeouts.USUAL.answer().toNanos())
            ? look.join()
            : Optional.of("it does not answer");
    if (objection.isPresent()) {
      throw new DriveException(folder + " cannot be made a drive remotely: " + objection.get());
    }
  }

  private Optional<String> objection(Path folder) {
    if (!Files.isDirectory(folder)) {
      return Optional.of("the node has no such folder. Mount the disk there, or create the folder");
    }
    try {
      var real = folder.toRealPath();
      if (served.stream()
          .anyMatch(root -> real.startsWith(new DriveFolder(root, false).realPath()))) {
        return Optional.of("clients can read it through the setting file-systems");
      }
      for (var above = real.getParent(); above != null; above = above.getParent()) {
        if (isMarked(above)) {
          return Optional.of("it is inside a data folder or a drive");
        }
      }
      if (Files.getPosixFilePermissions(real).contains(PosixFilePermission.OTHERS_WRITE)) {
        return Optional.of("every user of the machine may write to it");
      }
      // A folder with an identity may be a known drive at a new mount point. Whether it belongs to
      // this node is checked when it is added.
      return DriveIdentity.in(real).isPresent() || isEmpty(real)
          ? Optional.empty()
          : Optional.of("it is not empty");
    } catch (IOException unreadable) {
      return Optional.of("the node cannot read it, or it is not empty");
    }
  }

  private static boolean isMarked(Path folder) {
    return Files.isDirectory(folder.resolve("chunks"))
        && MARKS.stream().map(folder::resolve).anyMatch(Files::isRegularFile);
  }

  /**
   * Whether the folder has nothing but {@code lost+found}. The check at the node's start also
   * allows names such as {@code mirror}, which here could make the node take somebody else's files
   * for its own.
   */
  private static boolean isEmpty(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files.allMatch(file -> file.endsWith("lost+found"));
    }
  }
}
