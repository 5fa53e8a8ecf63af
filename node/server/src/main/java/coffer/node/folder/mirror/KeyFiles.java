package coffer.node.folder.mirror;

import coffer.kms.rootkey.RootKeys;
import coffer.node.config.ExposedSecrets;
import coffer.node.config.SecretLinks;
import coffer.node.config.WrappedCredentials;
import coffer.node.runtime.DiskErrors;
import coffer.node.runtime.Folders;
import coffer.node.runtime.mark.CheckedText;
import coffer.store.checksum.Hashes;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The small files without which a folder is no data folder, with their content at one moment. */
final class KeyFiles {
  private static final int BYTES_MAX = 1 << 20;
  private static final String IDENTITY = "identity";
  private static final String CREDENTIALS = WrappedCredentials.FILE;
  private static final String DRIVES = "drives";

  private static final List<String> SECRETS =
      List.of(
          RootKeys.SEALED_FILE,
          RootKeys.WRAPPED_FILE,
          RootKeys.CHECK_FILE,
          "tls/ca.pem",
          "tls/ca.key");

  /** The files that a running node replaces. */
  private static final List<String> CHANGING =
      List.of(CREDENTIALS, ExposedSecrets.FILE, "clock", DRIVES);

  private final Map<String, byte[]> files;

  /** The targets of the {@link SecretLinks}, whose content must reach no drive. */
  private final Map<String, Path> links;

  private KeyFiles(Map<String, byte[]> files, Map<String, Path> links) {
    this.files = files;
    this.links = links;
  }

  static KeyFiles in(Path folder) throws IOException {
    var files = new TreeMap<String, byte[]>();
    for (var name : names(folder)) {
      read(folder, name).ifPresent(content -> files.put(name, content));
    }
    var links = new TreeMap<String, Path>();
    for (var name : SecretLinks.NAMES) {
      if (Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
        links.put(name, SecretLinks.target(folder.resolve(name)));
      }
    }
    return new KeyFiles(files, links);
  }

  /**
   * As {@link #in}, with the secrets that a folder of an earlier release still has in the clear.
   * Until a start has moved them, its mirrors are their only other place.
   */
  static KeyFiles withUnmoved(Path folder) throws IOException {
    var keys = in(folder);
    for (var name : SecretLinks.NAMES) {
      if (SecretLinks.isStored(folder.resolve(name))) {
        keys.links.remove(name);
        keys.files.put(name, VitalFile.read(folder.resolve(name)));
      }
    }
    return keys;
  }

  private static List<String> names(Path folder) throws IOException {
    var names = new ArrayList<>(List.of(IDENTITY, "policies-checked", "raft/peer"));
    names.addAll(SECRETS);
    names.addAll(CHANGING);
    for (var file : Folders.list(folder.resolve("raft"))) {
      var name = "raft/" + file.getFileName();
      if (name.endsWith(".formed")) {
        var group = name.substring(0, name.lastIndexOf('.'));
        names.addAll(
            List.of(name, group + "/current/raft-meta", group + "/current/raft-meta.conf"));
      }
    }
    return names;
  }

  private static Optional<byte[]> read(Path folder, String name) throws IOException {
    try {
      return Optional.of(PrivateFile.read(folder.resolve(name), BYTES_MAX));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    }
  }

  /**
   * The files of a running node now; this object if none has changed. Loss and damage are not
   * passed on to the mirrors.
   *
   * @param checkChanges whether the node will record that all rows are authenticated
   * @throws IOException when a file that the node never changes is gone or different
   */
  KeyFiles reread(Path folder, boolean checkChanges) throws IOException {
    var now = new TreeMap<>(files);
    for (var name : files.keySet()) {
      boolean changes =
          CHANGING.contains(name) || (checkChanges && name.equals(RootKeys.CHECK_FILE));
      if (!changes && !has(name, read(folder, name))) {
        throw new IOException(folder.resolve(name) + " is gone or has changed");
      }
    }
    var changing = new ArrayList<>(CHANGING);
    changing.add(RootKeys.CHECK_FILE);
    boolean changed = false;
    for (var name : changing) {
      var content = read(folder, name);
      if (content.isPresent() && !has(name, content) && isIntact(name, content.get())) {
        now.put(name, content.get());
        changed = true;
      }
    }
    return changed ? new KeyFiles(now, links) : this;
  }

  /** These files with those that the node itself has just written. */
  KeyFiles withWritten(List<String> names, Path folder) throws IOException {
    var now = new TreeMap<>(files);
    for (var name : names) {
      now.put(name, PrivateFile.read(folder.resolve(name), BYTES_MAX));
    }
    return new KeyFiles(now, links);
  }

  private static boolean isIntact(String name, byte[] content) {
    return !List.of(DRIVES, CREDENTIALS, ExposedSecrets.FILE).contains(name)
        || CheckedText.isIntact(content);
  }

  private boolean has(String name, Optional<byte[]> content) {
    return Arrays.equals(files.get(name), content.orElse(null));
  }

  /** A file with a bad sector counts as different, so that a rebuild replaces it. */
  private boolean isSameIn(Path folder, String name) throws IOException {
    try {
      return has(name, read(folder, name));
    } catch (IOException failed) {
      if (DiskErrors.isIoError(failed)) {
        return false;
      }
      throw failed;
    }
  }

  /** Whether another folder's rows are authenticated in the same way. */
  boolean hasCheckOf(Path folder) throws IOException {
    return isSameIn(folder, RootKeys.CHECK_FILE);
  }

  /** A digest of the root key's files and the certificate authority. */
  String secrets() {
    var digest = Hashes.sha256();
    for (var name : SECRETS) {
      digest.update(name.getBytes(StandardCharsets.UTF_8));
      digest.update(files.getOrDefault(name, new byte[0]));
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Throws unless a folder has these files. */
  void requireIn(Path folder) throws IOException {
    for (var name : files.keySet()) {
      if (!has(name, read(folder, name))) {
        throw new IOException(folder.resolve(name) + " is damaged or missing");
      }
    }
  }

  /** Gives a folder exactly these files, each durably. The folder must exist. */
  void writeTo(Path folder) throws IOException {
    for (var file : files.entrySet()) {
      if (!isSameIn(folder, file.getKey())) {
        if (!Files.isDirectory(folder)) {
          throw new NoSuchFileException(folder.toString());
        }
        if (SECRETS.contains(file.getKey()) || file.getKey().equals(CREDENTIALS)) {
          PrivateFile.supersede(folder.resolve(file.getKey()), file.getValue());
        } else {
          PrivateFile.write(folder.resolve(file.getKey()), file.getValue());
        }
      }
    }
    for (var name : SecretLinks.NAMES) {
      var target = links.get(name);
      if (target != null) {
        SecretLinks.set(folder.resolve(name), target);
      } else if (!files.containsKey(name)) {
        PrivateFile.erase(folder.resolve(name));
      }
    }
    for (var name : names(folder)) {
      if (!files.containsKey(name)) {
        PrivateFile.erase(folder.resolve(name));
      }
    }
  }

  /** Deletes the secrets of a folder, and its certificates, whose keys they protect. */
  static void erase(Path folder) throws IOException {
    for (var name : SECRETS) {
      PrivateFile.erase(folder.resolve(name));
    }
    PrivateFile.erase(folder.resolve(CREDENTIALS));
    for (var name : SecretLinks.NAMES) {
      if (!SecretLinks.isMounted(folder.resolve(name))) {
        PrivateFile.erase(folder.resolve(name));
      }
    }
    for (var file : Folders.list(folder.resolve("tls"))) {
      if (file.toString().endsWith(".key")) {
        PrivateFile.erase(file);
      }
    }
    Folders.delete(folder.resolve("tls"));
  }
}
