package coffer.node.object.filesystem;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.UUID;

/**
 * A directory that is held open. Its entries are reached through the descriptor, so that nobody who
 * renames directories or replaces them by links meanwhile can lead elsewhere.
 */
final class OpenDirectory implements AutoCloseable {
  /** The beginning of the names of new files. */
  static final String NEW_FILE = "tmp-";

  private final int descriptor;

  private OpenDirectory(int descriptor) {
    this.descriptor = descriptor;
  }

  /** Opens a directory that the operator has named. */
  static OpenDirectory of(Path folder) throws IOException {
    return new OpenDirectory(Descriptors.openFolder(folder));
  }

  /** Opens a subdirectory; {@code .} opens this one again. Fails for links. */
  OpenDirectory enter(String name) throws IOException {
    return new OpenDirectory(Descriptors.openDirectory(descriptor, name));
  }

  /** Opens a subdirectory, which is created durably if it does not exist. */
  OpenDirectory enterOrCreate(String name) throws IOException {
    try {
      return enter(name);
    } catch (NoSuchFileException missing) {
      try {
        Files.createDirectory(entry(name));
        Files.setPosixFilePermissions(entry(name), Files.getPosixFilePermissions(itself()));
        force();
      } catch (FileAlreadyExistsException byAnother) {
        // As wanted, if it is a directory.
      }
      return enter(name);
    }
  }

  Path itself() {
    return Descriptors.path(descriptor);
  }

  /** The path of an entry, for calls that do not follow links at its end. */
  Path entry(String name) {
    return itself().resolve(name);
  }

  /** The path of a file that can be created, with a name of its own. */
  Path newFile() {
    return entry(NEW_FILE + UUID.randomUUID());
  }

  /** The use of a regular file. */
  interface Use<T> {
    /**
     * @param path leads to this very file during the call, whatever happens to its name
     */
    T of(Path path, BasicFileAttributes attributes) throws IOException;
  }

  /** Uses a regular file. Fails with NoSuchFileException for anything else, without opening it. */
  <T> T file(String name, Use<T> use) throws IOException {
    int found = Descriptors.refer(descriptor, name);
    try {
      var path = Descriptors.path(found);
      var attributes = Files.readAttributes(path, BasicFileAttributes.class);
      if (!attributes.isRegularFile()) {
        throw new NoSuchFileException(name);
      }
      return use.of(path, attributes);
    } finally {
      Descriptors.close(found);
    }
  }

  /** Makes new, renamed and deleted entries durable. */
  void force() throws IOException {
    try (var channel = FileChannel.open(itself(), StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public void close() {
    Descriptors.close(descriptor);
  }
}
