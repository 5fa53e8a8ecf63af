package coffer.node.importer.hidden;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Turns the sorted keys of a bucket into its folders, each with the entries that it must have on
 * MinIO's drives. Any further entry there may be a key that the listing has left out.
 */
final class ListedFolders {
  /** The entries of a folder are held in memory, here and in MinIO. */
  static final int ENTRIES_MAX = 1_000_000;

  /**
   * @param path empty for the bucket itself, else with a slash at its end
   * @param entries the names of its keys and subfolders on a drive
   */
  record Folder(String path, Set<String> entries) {
    boolean isTooLarge() {
      return entries.size() > ENTRIES_MAX;
    }

    private void add(String entry) {
      if (!isTooLarge()) {
        entries.add(entry);
      }
    }
  }

  private final Consumer<Folder> folders;

  /** The folder of the last key, followed by those that contain it. */
  private final Deque<Folder> open = new ArrayDeque<>();

  ListedFolders(Consumer<Folder> folders) {
    this.folders = folders;
    open.push(new Folder("", new HashSet<>()));
  }

  void add(String key) {
    var path = DriveFiles.pathOf(key);
    while (!path.startsWith(open.element().path())) {
      folders.accept(open.pop());
    }
    int from = open.element().path().length();
    for (int slash = path.indexOf('/', from); slash >= 0; slash = path.indexOf('/', from)) {
      open.element().add(path.substring(from, slash));
      from = slash + 1;
      open.push(new Folder(path.substring(0, from), new HashSet<>()));
    }
    open.element().add(path.substring(from));
  }

  void end() {
    while (!open.isEmpty()) {
      folders.accept(open.pop());
    }
  }
}
