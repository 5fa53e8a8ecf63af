package coffer.node.folder.host;

import coffer.durable.DurableFile;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyMove;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.ExposedSecrets;
import coffer.node.config.HostFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.RootCredentials;
import coffer.node.config.SecretLinks;
import coffer.node.config.StartException;
import coffer.node.config.WrappedCredentials;
import coffer.node.runtime.mark.CheckedProperties;
import coffer.stage.Reason;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The root key and the root credentials of a locked data folder or mirror. A start calls {@link
 * #findKey}, opens the key, and calls {@link #moveOffDrive} and {@link #credentials} once no
 * earlier release can serve the folder any more. Each step can be repeated after a crash. Methods
 * block.
 */
public final class HostSecrets {
  private static final Logger LOG = LoggerFactory.getLogger(HostSecrets.class);

  private final NodeConfiguration configured;
  private final DataFolder folder;
  private final HostPlace place;
  private final HostKey key;
  private final HostCredentials credentialFiles;
  private final boolean isOverlay;
  private volatile ExposedSecrets exposed = ExposedSecrets.NONE;
  private Optional<Credentials> credentials = Optional.empty();
  private boolean keyWasStored;
  private boolean erased;

  private interface Step {
    void run() throws IOException;
  }

  /**
   * @param configured with the data folder and the drives, even if {@code folder} is a mirror
   */
  public HostSecrets(NodeConfiguration configured, DataFolder folder) {
    this(configured, folder, false);
  }

  /**
   * @param isOverlay whether {@code folder} stands in for one that cannot be written
   */
  public HostSecrets(NodeConfiguration configured, DataFolder folder, boolean isOverlay) {
    this(configured.hostFolder(), configured, folder, isOverlay);
  }

  /** For tests, with a host folder that no option can give. */
  HostSecrets(HostFolder host, NodeConfiguration configured, DataFolder folder, boolean isOverlay) {
    this.configured = configured;
    this.folder = folder;
    this.isOverlay = isOverlay;
    place = new HostPlace(host, configured, folder);
    key = new HostKey(place, configured, folder);
    credentialFiles = new HostCredentials(place, folder);
  }

  private boolean isGenerated() {
    return configured.rootKey() instanceof RootKeySource.GeneratedFile;
  }

  private void attempt(Step step) {
    try {
      step.run();
    } catch (IOException failed) {
      throw new StartException(
          "cannot keep the root key and the root credentials of %s in the host folder: %s"
              .formatted(configured.data(), Reason.of(failed)));
    }
  }

  /**
   * Repairs the link to a generated key. In a new folder, {@link RootKeys#open} then generates the
   * key in the host folder.
   *
   * @throws coffer.kms.rootkey.RootKeyException if this machine does not have the key
   */
  public void findKey() {
    findKey(Optional::empty);
  }

  /** As {@link #findKey()}, and asks the cluster for a key that this machine lacks. */
  public void findKey(Supplier<Optional<RootKey>> fromCluster) {
    if (isGenerated()) {
      attempt(
          () -> {
            keyWasStored |= key.isStoredIn(folder.path());
            key.find(fromCluster);
          });
    }
  }

  /** Opens the root key with all steps of a start, for a command that changes the folder. */
  public RootKey openKey() {
    findKey();
    var rootKey = RootKeys.open(configured.rootKey(), folder.path());
    try {
      moveOffDrive(rootKey);
      return rootKey;
    } catch (RuntimeException failed) {
      rootKey.close();
      throw failed;
    }
  }

  /** Changes the source of the key. The host folder has it afterwards only if it is the target. */
  public void moveKey(RootKeySource from, RootKeySource to) {
    if (from instanceof RootKeySource.GeneratedFile) {
      attempt(() -> key.find(Optional::empty));
    }
    try (var rootKey = RootKeys.open(from, folder.path())) {
      // What the drive has had in the clear is recorded before the move erases it.
      attempt(() -> recordExposure(rootKey));
      if (to instanceof RootKeySource.GeneratedFile) {
        takeKey(rootKey);
      }
    }
    RootKeyMove.run(
        from,
        to,
        folder.path(),
        moved -> {
          if (place.isKnown() && !(to instanceof RootKeySource.GeneratedFile)) {
            attempt(() -> HostKey.erase(place.path(), moved, to));
          }
        });
  }

  /** Makes the host folder's file the key's place, even if it was a file of the operator's. */
  public void takeKey(RootKey rootKey) {
    attempt(() -> key.take(rootKey));
  }

  /**
   * @throws StartException if the start will need the host folder, and cannot use it
   */
  public void requireUsable() {
    boolean needed = isGenerated() || configured.rootCredentials().isEmpty();
    if (!isOverlay && (needed || Files.exists(credentialFiles.link()))) {
      place.claim();
    }
  }

  /** Moves what the folder has in the clear to the host folder, and renews the files there. */
  public synchronized void moveOffDrive(RootKey rootKey) {
    attempt(
        () -> {
          credentials = credentialFiles.saved(rootKey);
          recordExposure(rootKey);
          if (isOverlay) {
            showWhileReading();
            return;
          }
          if (key.isStoredIn(folder.path())) {
            clearKey(folder.path(), rootKey);
          } else if (!isGenerated() && !Files.exists(key.link())) {
            // The operator has taken the key away, and does not expect a copy to stay.
            VitalFile.unprotect(SecretLinks.target(key.link()));
            Files.deleteIfExists(key.link());
          }
          if (credentials.isPresent()) {
            credentialFiles.store(credentials.get(), rootKey);
          }
        });
  }

  /** The record comes before the erasure, so that no crash can make the node forget. */
  private void recordExposure(RootKey rootKey) throws IOException {
    exposed = readExposed();
    if (keyWasStored || key.isStoredIn(folder.path())) {
      expose(rootKey.fingerprint(), exposed.accessKeyId());
    }
    if (credentials.isPresent() && SecretLinks.isStored(credentialFiles.link())) {
      expose(exposed.rootKey(), credentials.get().accessKeyId());
    }
  }

  private ExposedSecrets readExposed() throws IOException {
    try {
      return ExposedSecrets.in(folder.path());
    } catch (CheckedProperties.DamagedException damaged) {
      LOG.warn("{}", Reason.of(damaged));
      return ExposedSecrets.NONE;
    }
  }

  private void expose(String rootKey, String accessKeyId) throws IOException {
    exposed = new ExposedSecrets(rootKey, accessKeyId);
    exposed.writeTo(folder.path());
  }

  private void clearKey(Path from, RootKey rootKey) throws IOException {
    var file = from.resolve(SecretLinks.KEY);
    if (isGenerated() && (from.equals(folder.path()) || isKeyOnHost())) {
      place.claim();
      key.file().write(rootKey);
    }
    // With another source, this key needs no copy in the clear.
    key.clear(from, rootKey);
    if (!Files.exists(file)) {
      Files.deleteIfExists(file);
    }
    LOG.warn("erased the root key in {}; its place is {}", from, keyFile().orElse(place.path()));
  }

  private boolean isKeyOnHost() {
    return place.isOfCoffer(SecretLinks.target(key.link()));
  }

  /**
   * Erases the secrets that another folder of the node has in the clear, such as a mirror of an
   * earlier release. Call after {@link #moveOffDrive}.
   */
  public void clear(Path other, RootKey rootKey) throws IOException {
    if (key.isStoredIn(other)) {
      synchronized (this) {
        expose(
            exposed.rootKey().isEmpty() ? rootKey.fingerprint() : exposed.rootKey(),
            exposed.accessKeyId());
      }
      clearKey(other, rootKey);
    }
    var file = other.resolve(SecretLinks.CREDENTIALS);
    if (SecretLinks.isStored(file) && credentials.isPresent()) {
      WrappedCredentials.write(other, credentials.get(), rootKey);
      SecretLinks.set(file, credentialFiles.file());
    }
  }

  /**
   * Returns the generated credentials, which the first call creates; empty if the environment has
   * the root credentials. Call after {@link #moveOffDrive}.
   */
  public synchronized Optional<RootCredentials> credentials(RootKey rootKey) {
    if (configured.rootCredentials().isPresent()) {
      return Optional.empty();
    }
    boolean fresh = credentials.isEmpty();
    if (fresh) {
      save(RootCredentials.generate(), rootKey);
    }
    return credentials.map(known -> new RootCredentials(known, credentialFiles.link(), fresh));
  }

  /** The generated credentials as they were last saved. */
  public synchronized Optional<Credentials> savedCredentials() {
    return credentials.filter(_ -> configured.rootCredentials().isEmpty());
  }

  /** Replaces the generated credentials, on the drive and then in the host folder. */
  public synchronized void save(Credentials next, RootKey rootKey) {
    if (!erased) {
      attempt(() -> credentialFiles.store(next, rootKey));
      credentials = Optional.of(next);
    }
  }

  /** The host folder may be as full as the drive, and reads must go on. */
  private void showWhileReading() {
    try {
      if (credentials.isPresent()) {
        credentialFiles.show(credentials.get());
      }
    } catch (IOException | StartException failed) {
      LOG.warn("cannot write the root credentials to the host folder: {}", Reason.of(failed));
    }
  }

  /**
   * Writes the files in the host folder again if they are gone together with their copies, while
   * the running node still has their content. Only logs a failure.
   */
  public synchronized void replaceLost(RootKey rootKey) {
    try {
      if (!erased && isGenerated() && isKeyOnHost() && !VitalFile.exists(key.file().path())) {
        place.claim();
        key.file().write(rootKey);
        LOG.warn("{} was missing, and is written again", key.file().path());
      }
      if (!erased && !isOverlay && credentials.isPresent()) {
        if (!VitalFile.exists(credentialFiles.file())) {
          RootCredentials.keep(credentials.get(), place.claim());
        }
      }
    } catch (IOException | StartException failed) {
      LOG.error("cannot restore the files in the host folder: {}", Reason.of(failed));
    }
  }

  /** What old drives may still hold, as of {@link #moveOffDrive}. Never blocks. */
  public ExposedSecrets exposed() {
    return exposed;
  }

  /** The file that has the root key in the clear, unless the key is sealed. */
  public Optional<Path> keyFile() {
    return keyFile(configured.rootKey(), folder.path());
  }

  /** As {@link #keyFile()}, for a folder that need not be locked. */
  public static Optional<Path> keyFile(RootKeySource source, Path folder) {
    return switch (source) {
      case RootKeySource.GeneratedFile _ ->
          Optional.of(SecretLinks.target(folder.resolve(SecretLinks.KEY)));
      case RootKeySource.KeyFile(var file) -> Optional.of(file);
      case RootKeySource.Passphrase _, RootKeySource.Outside _ -> Optional.empty();
    };
  }

  /** Erases both secrets in the host folder for good, since the node was removed. */
  public synchronized void eraseAll(RootKey rootKey) throws IOException {
    erased = true;
    if (place.isKnown()) {
      erase(place.path(), rootKey);
    }
  }

  /** Erases the secrets that a node which this one has replaced has left on this machine. */
  public void eraseOf(String predecessor, RootKey rootKey) {
    try {
      for (var left : place.of(predecessor)) {
        if (!place.isInUse(left, predecessor)) {
          erase(left, rootKey);
        }
      }
    } catch (IOException | StartException failed) {
      LOG.error("cannot erase the secrets of node {}: {}", predecessor, Reason.of(failed));
    }
  }

  private void erase(Path within, RootKey rootKey) throws IOException {
    HostKey.erase(within, rootKey, configured.rootKey());
    PrivateFile.erase(RootCredentials.file(within));
    if (Files.isDirectory(within) && Files.notExists(within.resolve(HostKey.REMOVED))) {
      DurableFile.replace(within.resolve(HostKey.REMOVED), new byte[0]);
    }
  }
}
