package coffer.node.folder.host;

import coffer.kms.rootkey.GeneratedKeyFile;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.SecretLinks;
import coffer.node.config.StartException;
import coffer.node.folder.mirror.StoppedShares;
import coffer.node.runtime.Folders;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The generated root key of a locked folder. A key is durable in the host folder before any other
 * copy is erased. Methods block.
 *
 * @param configured with the data folder and the drives, even if {@code folder} is a mirror
 */
record HostKey(HostPlace place, NodeConfiguration configured, DataFolder folder) {
  private static final Logger LOG = LoggerFactory.getLogger(HostKey.class);

  /** The key in use, and those that it has replaced. */
  private static final String FILES = "root-key(\\.[0-9a-f]{16})?";

  /** An empty file, which says why the key is gone. */
  static final String REMOVED = "removed";

  Path link() {
    return folder.path().resolve(SecretLinks.KEY);
  }

  GeneratedKeyFile file() {
    return new GeneratedKeyFile(place.path().resolve(SecretLinks.KEY));
  }

  /** Links to the file in the host folder, so that a key which is written next goes there. */
  void expect() throws IOException {
    place.claim();
    SecretLinks.set(link(), file().path());
  }

  /**
   * Lets {@code root-key} lead to the folder's key, or in a new folder to where it is generated.
   * The key of an earlier release stays where it is.
   *
   * @param fromCluster is asked for the key if neither a file nor the drives' shares have it
   * @throws RootKeyException if this machine does not have the key
   */
  void find(Supplier<Optional<RootKey>> fromCluster) throws IOException {
    if (!VitalFile.exists(folder.path().resolve(RootKeys.CHECK_FILE))) {
      if (!Files.exists(link())) {
        expect();
      }
      return;
    }
    var linked = SecretLinks.target(link());
    if (!place.isOfCoffer(linked) && opensFolder(linked)) {
      // A copy that an operator has put there often has the mode of its way, such as that of scp.
      if (isStoredIn(folder.path()) && !PrivateFile.isOwnerOnly(linked)) {
        Files.setPosixFilePermissions(linked, PosixFilePermissions.fromString("rw-------"));
      }
      return;
    }
    var found = search(linked);
    if (found.isEmpty()) {
      requireNotRemoved();
      found =
          rebuild()
              .or(
                  () ->
                      fromCluster.get().filter(key -> GeneratedKeyFile.opens(key, folder.path())));
    }
    if (found.isPresent()) {
      try (var key = found.get()) {
        take(key);
      }
    } else if (!Files.exists(link())) {
      throw missing(linked);
    }
  }

  /** The old data folder of a replaced node has no key with which to learn that from the others. */
  private void requireNotRemoved() {
    if (place.of(folder.nodeId()).stream().anyMatch(at -> Files.exists(at.resolve(REMOVED)))) {
      throw new StartException(
          ("this node is fenced: it was removed from its cluster or replaced, and %s was erased."
                  + " If all nodes were put back to a time before that, copy the key of another"
                  + " node to that file")
              .formatted(file().path()));
    }
  }

  private boolean opensFolder(Path file) throws IOException {
    try (var key = new GeneratedKeyFile(file).read().orElse(null)) {
      return key != null && GeneratedKeyFile.opens(key, folder.path());
    }
  }

  private Optional<RootKey> rebuild() {
    var key = new StoppedShares(configured, folder.path()).rebuild();
    if (key.isPresent()) {
      LOG.warn(
          "the host folder lacks the root key, which is rebuilt from the shares on the drives");
    }
    return key;
  }

  private Optional<RootKey> search(Path linked) throws IOException {
    var files = new ArrayList<Path>();
    if (place.isKnown()) {
      files.add(file().path());
    }
    files.add(linked);
    for (var other : place.of(folder.nodeId())) {
      files.add(other.resolve(SecretLinks.KEY));
      files.addAll(keyFilesIn(other));
    }
    // The Debian package of earlier releases has generated a key file of its own.
    Optional.ofNullable(System.getProperty("coffer.package-key"))
        .map(Path::of)
        .filter(Files::isReadable)
        .ifPresent(files::add);
    // An earlier release has left the key there, or an operator has put it there.
    files.add(configured.data().resolve(SecretLinks.KEY));
    configured.drives().forEach(at -> files.add(MirrorPaths.mirror(at).resolve(SecretLinks.KEY)));
    for (var file : files) {
      var keys = new GeneratedKeyFile(file).readBoth();
      var fitting =
          keys.stream().filter(key -> GeneratedKeyFile.opens(key, folder.path())).findFirst();
      keys.stream().filter(key -> !fitting.equals(Optional.of(key))).forEach(RootKey::close);
      if (fitting.isPresent()) {
        return fitting;
      }
    }
    return Optional.empty();
  }

  private static List<Path> keyFilesIn(Path place) throws IOException {
    return Folders.list(place).stream()
        .filter(file -> String.valueOf(file.getFileName()).matches(FILES))
        .toList();
  }

  private RootKeyException missing(Path linked) {
    var expected = file().path();
    return new RootKeyException(
        ("the root key of %s is not on this machine: %s is missing%s. Put your copy of the key"
                + " there, or into the data folder as root-key, and start again.%s If the store has"
                + " another host folder, a passphrase, a key file or a seal, configure that")
            .formatted(
                configured.data(),
                expected,
                Files.isSymbolicLink(link()) && !linked.equals(expected)
                    ? ", and so is " + linked
                    : "",
                otherWay()));
  }

  private String otherWay() {
    var shares = new StoppedShares(configured, folder.path());
    if (shares.exist()) {
      return " Or mount more of the drives, and give them with --drive: %s."
          .formatted(shares.verdict());
    }
    return folder.peers().size() > 1
        ? " Or, to get it from another node, start this one once with --join, --cluster-id and a"
            + " new join token."
        : "";
  }

  /** Makes the host folder's file that of this key, and the folder's own a link to it. */
  void take(RootKey key) throws IOException {
    place.claim();
    file().write(key);
    Files.deleteIfExists(place.path().resolve(REMOVED));
    clear(folder.path(), key);
  }

  /**
   * Whether a folder has a key in the clear that is Coffer's to move. A file that {@code
   * root-key-file} names is not.
   */
  boolean isStoredIn(Path other) throws IOException {
    var file = other.resolve(SecretLinks.KEY);
    return SecretLinks.isStored(file) && !isNamed(file, configured.rootKey());
  }

  private static boolean isNamed(Path file, RootKeySource source) throws IOException {
    return source instanceof RootKeySource.KeyFile(var own)
        && Files.exists(own)
        && Files.exists(file)
        && Files.isSameFile(own, file);
  }

  /** Replaces the key file of a folder by a link. Any other key in it goes to the host folder. */
  void clear(Path other, RootKey key) throws IOException {
    var own = other.resolve(SecretLinks.KEY);
    if (SecretLinks.isStored(own) && !Files.isSymbolicLink(own)) {
      place.claim();
      file().keepOthers(new GeneratedKeyFile(own), key);
    }
    SecretLinks.set(own, file().path());
  }

  /**
   * Erases from one folder within the host folder this key and those that it has replaced.
   *
   * @param source its file stays
   */
  static void erase(Path place, RootKey key, RootKeySource source) throws IOException {
    var known = key.all().stream().map(RootKey::recognition).toList();
    var files = new ArrayList<>(List.of(place.resolve(SecretLinks.KEY)));
    files.addAll(keyFilesIn(place));
    for (var file : files) {
      var keys = new GeneratedKeyFile(file).readBoth();
      boolean areKnown = keys.stream().map(RootKey::recognition).allMatch(known::contains);
      keys.forEach(RootKey::close);
      if (!keys.isEmpty() && areKnown && !isNamed(file, source)) {
        PrivateFile.erase(file);
        LOG.info("erased {}", file);
      }
    }
  }
}
