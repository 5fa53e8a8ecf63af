package coffer.node.object.filesystem;

import coffer.node.index.record.Conditions;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.ListQuery;
import coffer.store.object.Objects.Listing;
import coffer.store.object.TagSet;
import coffer.store.object.Uploads.Complete;
import coffer.store.object.WriteCondition;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A directory tree with its files as objects. Links, pipes, sockets and devices do not exist for
 * clients, and are never opened. An empty directory is an object whose key ends in a slash. All
 * calls block.
 */
final class FileTree implements AutoCloseable {
  private static final int LOCKS = 64;
  private static final List<PosixFilePermission> EXECUTE =
      List.of(
          PosixFilePermission.OWNER_EXECUTE,
          PosixFilePermission.GROUP_EXECUTE,
          PosixFilePermission.OTHERS_EXECUTE);

  private final OpenDirectory root;
  private final OpenDirectory own;
  private final LeftoverFiles leftovers;
  private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

  /** Opens a directory that the operator has named, and creates the one for uploads in it. */
  FileTree(Path folder) throws IOException {
    this.root = OpenDirectory.of(folder);
    try {
      this.own = root.enterOrCreate(FileKey.OWN);
    } catch (IOException failed) {
      root.close();
      throw failed;
    }
    try {
      this.leftovers = LeftoverFiles.remove(own);
    } catch (IOException failed) {
      own.close();
      root.close();
      throw failed;
    }
  }

  /** The directory for uploads in progress, in the same file system. */
  OpenDirectory own() {
    return own;
  }

  private Object lock(String key) {
    return locks.get(Math.floorMod(key.hashCode(), LOCKS));
  }

  private OpenDirectory parent(FileKey key, boolean create) throws IOException {
    var at = root.enter(".");
    for (var name : key.directories()) {
      try (var last = at) {
        at = create ? last.enterOrCreate(name) : last.enter(name);
      }
    }
    return at;
  }

  /** Uses the file of a key; empty if there is none. */
  <T> Optional<T> file(String key, OpenDirectory.Use<T> use) throws IOException {
    var parsed = FileKey.of(key).filter(of -> !of.directory());
    if (parsed.isEmpty()) {
      return Optional.empty();
    }
    try (var parent = parent(parsed.get(), false)) {
      return Optional.of(parent.file(parsed.get().name(), use));
    } catch (NoSuchFileException | NotDirectoryException missing) {
      return Optional.empty();
    }
  }

  /** Describes the object of a key; empty if there is none. */
  Optional<ObjectInfo> info(String key) throws IOException {
    var parsed = FileKey.of(key);
    if (parsed.isEmpty() || !parsed.get().directory()) {
      return file(key, (path, attributes) -> FileMetadata.of(key, path, attributes));
    }
    try (var parent = parent(parsed.get(), false);
        var directory = parent.enter(parsed.get().name())) {
      var attributes = Files.readAttributes(directory.itself(), BasicFileAttributes.class);
      return Optional.of(FileMetadata.ofDirectory(key, attributes));
    } catch (NoSuchFileException | NotDirectoryException missing) {
      return Optional.empty();
    }
  }

  /**
   * Gives a complete file its name, atomically and durably; deletes it if that fails. It has the
   * permissions of its directory.
   *
   * @param file a file in {@link #own}, whose bytes are on the disk
   */
  ObjectInfo commit(String key, Path file, FileRecord record, WriteCondition condition)
      throws IOException {
    try {
      var parsed = FileKey.require(key);
      FileMetadata.write(file, record);
      synchronized (lock(key)) {
        Conditions.checkWrite(condition, info(key));
        rename(file, parsed);
        return info(key).orElseThrow(() -> new StoreException(Failure.CONFLICT));
      }
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /** Describes the file that a multipart upload has made; empty if it was replaced since. */
  Optional<ObjectInfo> completed(Complete complete) throws IOException {
    var key = complete.upload().key();
    return file(
            key,
            (path, attributes) ->
                FileMetadata.read(path)
                    .filter(record -> record.isRepeatedBy(complete))
                    .map(record -> FileMetadata.of(key, path, attributes)))
        .flatMap(Function.identity());
  }

  /** Whether the file is the result of this upload. */
  boolean isMadeBy(String key, String uploadId) throws IOException {
    return file(key, (path, _) -> FileMetadata.read(path))
        .flatMap(Function.identity())
        .filter(record -> uploadId.equals(record.upload()))
        .isPresent();
  }

  private void rename(Path file, FileKey key) throws IOException {
    try (var parent = parent(key, true)) {
      requireReplaceable(parent.entry(key.name()));
      var permissions = new HashSet<>(Files.getPosixFilePermissions(parent.itself()));
      permissions.removeAll(EXECUTE);
      Files.setPosixFilePermissions(file, permissions);
      Files.move(file, parent.entry(key.name()), StandardCopyOption.ATOMIC_MOVE);
      parent.force();
    } catch (NotDirectoryException blocked) {
      throw new StoreException(
          Failure.INVALID_REQUEST, "A part of the key is a file, and not a directory.");
    } catch (AtomicMoveNotSupportedException mounted) {
      throw new StoreException(
          Failure.INVALID_REQUEST, "Another file system is mounted there; only reads reach it.");
    }
  }

  private static void requireReplaceable(Path entry) throws IOException {
    try {
      var present =
          Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (!present.isRegularFile()) {
        throw new StoreException(
            Failure.INVALID_REQUEST, "The key is the path of something that is not a file.");
      }
    } catch (NoSuchFileException free) {
      // As wanted.
    }
  }

  /** Creates the directory of a key that ends in a slash. */
  ObjectInfo createDirectory(String key, WriteCondition condition) throws IOException {
    var parsed = FileKey.require(key);
    synchronized (lock(key)) {
      Conditions.checkWrite(condition, info(key));
      try (var parent = parent(parsed, true);
          var created = parent.enterOrCreate(parsed.name())) {
        var attributes = Files.readAttributes(created.itself(), BasicFileAttributes.class);
        return FileMetadata.ofDirectory(key, attributes);
      } catch (NotDirectoryException file) {
        throw new StoreException(
            Failure.INVALID_REQUEST, "A part of the key is a file, and not a directory.");
      }
    }
  }

  /** Deletes an object; a directory stays if it has entries. Returns whether it existed. */
  boolean delete(String key, WriteCondition condition) throws IOException {
    synchronized (lock(key)) {
      var present = info(key);
      Conditions.checkDelete(condition, present);
      if (present.isEmpty()) {
        return false;
      }
      var parsed = FileKey.require(key);
      try (var parent = parent(parsed, false)) {
        Files.deleteIfExists(parent.entry(parsed.name()));
        parent.force();
      } catch (DirectoryNotEmptyException used) {
        // Its objects remain, as in S3.
      }
      return true;
    }
  }

  /** Replaces the tags of a file; empty if there is none. */
  Optional<ObjectInfo> tag(String key, TagSet tags) throws IOException {
    synchronized (lock(key)) {
      return file(
          key,
          (path, attributes) -> {
            var info = FileMetadata.of(key, path, attributes);
            var headers = new LinkedHashMap<>(info.headers());
            headers.remove(TagSet.HEADER);
            if (!tags.tags().isEmpty()) {
              headers.put(TagSet.HEADER, tags.header());
            }
            FileMetadata.write(path, FileRecord.of(info.etag(), headers, info.checksum()));
            return info.withHeaders(headers);
          });
    }
  }

  Listing list(ListQuery query) throws IOException {
    return new FileListing(query).of(root);
  }

  @Override
  public void close() {
    leftovers.close();
    own.close();
    root.close();
  }
}
