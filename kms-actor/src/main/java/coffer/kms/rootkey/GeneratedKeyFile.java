package coffer.kms.rootkey;

import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file with a root key in the clear, apart from the data folder that links to it. Copies of a
 * data folder link to the same file, so a key in it is never overwritten: it stays beside the file,
 * as {@code NAME.FINGERPRINT}. All methods block.
 */
public record GeneratedKeyFile(Path path) {
  private static final int LINKS_MAX = 8;

  /** Follows symbolic links to their last target, which need not exist. */
  public static Path target(Path file) {
    var found = file.toAbsolutePath();
    try {
      for (int links = 0; links < LINKS_MAX && Files.isSymbolicLink(found); links++) {
        found = found.resolveSibling("").toRealPath().resolve(Files.readSymbolicLink(found));
      }
    } catch (IOException removedMeanwhile) {
      // The caller finds that the file is missing.
    }
    return found;
  }

  /** The key in the file; empty if the file is missing, damaged or no key. The caller closes it. */
  public Optional<RootKey> read() throws IOException {
    try {
      return Files.isRegularFile(path)
          ? decoded(PrivateFile.read(path, KeyFileFormat.FILE_BYTES_MAX))
          : Optional.empty();
    } catch (AccessDeniedException denied) {
      throw denied;
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  /** The keys in the file and in its {@link VitalFile} copy. The caller closes them. */
  public List<RootKey> readBoth() throws IOException {
    var keys = new ArrayList<RootKey>();
    read().ifPresent(keys::add);
    VitalFile.readCopy(path).flatMap(GeneratedKeyFile::decoded).ifPresent(keys::add);
    return keys;
  }

  /** The key in the content of such a file, which is cleared. The caller closes the key. */
  public static Optional<RootKey> decoded(byte[] content) {
    var bytes = KeyFileFormat.decode(content);
    var key = bytes.map(RootKey::copyOf);
    bytes.ifPresent(used -> Arrays.fill(used, (byte) 0));
    Arrays.fill(content, (byte) 0);
    return key;
  }

  /** Gives the file and its copy this key durably. Writes nothing if they have it. */
  public void write(RootKey key) throws IOException {
    VitalFile.mend(path);
    keepOthers(this, key);
    try (var present = read().orElse(null)) {
      if (present == null || !isSame(present, key) || !PrivateFile.isOwnerOnly(path)) {
        store(path, key);
      }
    }
    VitalFile.protect(path);
  }

  /** Saves beside this file what keys another file and its copy have, apart from the given one. */
  public void keepOthers(GeneratedKeyFile from, RootKey known) throws IOException {
    for (var other : from.readBoth()) {
      try (other) {
        if (!isSame(other, known)) {
          store(beside(other), other);
        }
      }
    }
  }

  /** The file in which a key stays once another has taken its place. */
  public Path beside(RootKey replaced) {
    return path.resolveSibling(path.getFileName() + "." + replaced.fingerprint());
  }

  private static boolean isSame(RootKey one, RootKey other) {
    return one.recognition().equals(other.recognition());
  }

  private static void store(Path file, RootKey key) throws IOException {
    var bytes = key.copy();
    var content = KeyFileFormat.encode(bytes);
    try {
      PrivateFile.supersede(file, content);
    } finally {
      Arrays.fill(bytes, (byte) 0);
      Arrays.fill(content, (byte) 0);
    }
  }

  /** Whether {@link RootKeys#open} would accept the key for a folder that has a check file. */
  public static boolean opens(RootKey key, Path dataDir) {
    return Stream.of(RootKeys.CHECK_FILE, RootKeyRotation.NEXT_CHECK_FILE)
        .map(dataDir::resolve)
        .anyMatch(check -> passes(key, check));
  }

  private static boolean passes(RootKey key, Path check) {
    try {
      RootKeyCheck.verify(key, check);
      return true;
    } catch (IOException | RootKeyException another) {
      return false;
    }
  }

  /** Writes the file {@code root-key} of a data folder, or the file that this links to. */
  static void writeFor(Path dataDir, byte[] bytes) throws IOException {
    var file = dataDir.resolve(RootKeys.GENERATED_FILE);
    if (Files.isSymbolicLink(file)) {
      try (var key = RootKey.copyOf(bytes)) {
        new GeneratedKeyFile(target(file)).write(key);
      }
    } else {
      PrivateFile.supersede(file, KeyFileFormat.encode(bytes));
    }
  }
}
