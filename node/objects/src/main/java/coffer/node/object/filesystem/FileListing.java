package coffer.node.object.filesystem;

import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.ListQuery;
import coffer.store.object.Objects.Listing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * One page of a listing of files, in the byte order of their keys. Of each directory on the way
 * only as many entries are held as fit on the page.
 */
final class FileListing {
  private static final String SLASH = "/";
  private static final int KEY_BYTES_MAX = 1_024;

  private final ListQuery query;
  private final List<ObjectInfo> objects = new ArrayList<>();
  private final List<String> prefixes = new ArrayList<>();
  private String last = "";
  private boolean more;

  FileListing(ListQuery query) {
    this.query = query;
  }

  private static int compare(String one, String other) {
    return FileKey.ORDER.compare(one, other);
  }

  Listing of(OpenDirectory root) throws IOException {
    walk(root, "");
    return new Listing(objects, prefixes, more ? Optional.of(last) : Optional.empty());
  }

  /**
   * Lists a directory.
   *
   * @param path empty, or ends in a slash
   * @return whether it has entries that clients can see
   */
  private boolean walk(OpenDirectory directory, String path) throws IOException {
    var done = "";
    boolean visible = false;
    while (!more) {
      var found = new TreeSet<String>(FileKey.ORDER);
      boolean dropped = false;
      try (var entries = Files.newDirectoryStream(directory.itself())) {
        for (var entry : entries) {
          var name = String.valueOf(entry.getFileName());
          var file = path + name;
          if (file.equals(FileKey.OWN) || visible && !canBeWanted(file, done)) {
            continue;
          }
          // Larger than a full page even without a slash: its type does not matter.
          if (found.size() > query.limit() && compare(file, found.last()) > 0) {
            dropped = true;
            continue;
          }
          var key = key(directory, path, name);
          visible |= !key.isEmpty();
          if (!key.isEmpty() && isWanted(key) && compare(key, done) > 0) {
            found.add(key);
            if (found.size() > query.limit() + 1) {
              found.pollLast();
              dropped = true;
            }
          }
        }
      } catch (DirectoryIteratorException failed) {
        throw new IOException("a directory cannot be read", failed);
      }
      for (var key : found) {
        if (!more) {
          list(directory, path, key);
        }
      }
      if (!dropped) {
        break;
      }
      done = found.last();
    }
    return visible;
  }

  /** The key of an entry, with a slash after a directory; empty for anything but files. */
  private static String key(OpenDirectory directory, String path, String name) throws IOException {
    try {
      var type =
          Files.readAttributes(
              directory.entry(name), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      var key = path + name + (type.isDirectory() ? SLASH : "");
      boolean listed =
          (type.isDirectory() || type.isRegularFile())
              && key.getBytes(StandardCharsets.UTF_8).length <= KEY_BYTES_MAX;
      return listed ? key : "";
    } catch (NoSuchFileException vanished) {
      return "";
    }
  }

  /** Whether an entry can belong to the page, as a file or as a directory. */
  private boolean canBeWanted(String file, String done) {
    var directory = file + SLASH;
    return (isWanted(file) || isWanted(directory)) && compare(directory, done) > 0;
  }

  /** Whether an entry, or something in it, can belong to the page. */
  private boolean isWanted(String key) {
    var after = query.after();
    boolean directory = key.endsWith(SLASH);
    var prefix = query.prefix();
    return (key.startsWith(prefix) || directory && prefix.startsWith(key))
        && (compare(key, after) > 0 || directory && after.startsWith(key));
  }

  private void list(OpenDirectory directory, String path, String key) throws IOException {
    var name = key.substring(path.length());
    if (!key.endsWith(SLASH)) {
      if (!isGrouped(key)) {
        try {
          add(directory.file(name, (file, attributes) -> FileMetadata.of(key, file, attributes)));
        } catch (NoSuchFileException vanished) {
          // No object any more.
        }
      }
      return;
    }
    if (isGrouped(key)) {
      return;
    }
    try (var inner = directory.enter(name.substring(0, name.length() - 1))) {
      if (!walk(inner, key) && key.startsWith(query.prefix()) && compare(key, query.after()) > 0) {
        var attributes = Files.readAttributes(inner.itself(), BasicFileAttributes.class);
        add(FileMetadata.ofDirectory(key, attributes));
      }
    } catch (NoSuchFileException | NotDirectoryException changed) {
      // Deleted or replaced meanwhile.
    }
  }

  /** Adds the common prefix of a key, if it has one. */
  private boolean isGrouped(String key) {
    var delimiter = query.delimiter();
    if (delimiter.isEmpty() || !key.startsWith(query.prefix())) {
      return false;
    }
    int at = key.indexOf(delimiter, query.prefix().length());
    if (at < 0) {
      return false;
    }
    var common = key.substring(0, at + delimiter.length());
    if (compare(common, query.after()) > 0 && !common.equals(last) && hasRoom()) {
      prefixes.add(common);
      last = common;
    }
    return true;
  }

  private void add(ObjectInfo object) {
    if (hasRoom()) {
      objects.add(object);
      last = object.key();
    }
  }

  private boolean hasRoom() {
    more = objects.size() + prefixes.size() >= query.limit();
    return !more;
  }
}
