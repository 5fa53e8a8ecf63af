package coffer.node.object.filesystem;

import coffer.stage.Reason;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.accesspoint.FileSystems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.stream.Materializer;

/** The directories of the configuration that access points can serve, held open. */
public final class ServedFolders implements AutoCloseable {
  private final Map<String, FileTree> trees = new HashMap<>();
  private final FileThreads threads = new FileThreads();
  private final FileSystems served;

  /**
   * @param account the account that may create access points for them
   * @param folders the directories by name
   * @param encrypted the names of those that are declared to be on an encrypted file system
   * @throws IOException with a sentence for the operator
   */
  public ServedFolders(
      String account,
      Map<String, Path> folders,
      Set<String> encrypted,
      Materializer materializer,
      Clock clock)
      throws IOException {
    if (!Files.isDirectory(Path.of("/proc/self/fd"))) {
      throw new IOException("file-systems need Linux with /proc");
    }
    if (!"UTF-8".equals(System.getProperty("sun.jnu.encoding"))) {
      throw new IOException("file-systems need file names in UTF-8: set LC_ALL=C.UTF-8");
    }
    for (var folder : folders.entrySet()) {
      try {
        trees.put(AccessPoint.FILE_SYSTEM + folder.getKey(), new FileTree(folder.getValue()));
      } catch (IOException failed) {
        close();
        throw new IOException(
            "cannot serve "
                + folder.getValue()
                + ": it must be a directory in which this node may write ("
                + Reason.of(failed)
                + ")",
            failed);
      }
    }
    var bodies = new FileBodies(threads, materializer);
    served =
        new FileSystems(
            account,
            folders.keySet(),
            encrypted,
            new FileObjects(trees, threads, bodies),
            new FileUploads(trees, threads, bodies, clock));
  }

  public FileSystems served() {
    return served;
  }

  @Override
  public void close() {
    threads.close();
    trees.values().forEach(FileTree::close);
  }
}
