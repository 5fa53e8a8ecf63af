package coffer.node.start;

import coffer.kms.rootkey.RootKey;
import coffer.node.cluster.status.SecretsStanding;
import coffer.node.config.ExposedSecrets;
import coffer.node.config.RootCredentials;
import coffer.node.config.SecretLinks;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.mirror.KeyShareKeeper;
import coffer.node.rekey.Runs;
import coffer.node.storage.drive.DriveStatus;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The source of a running node's {@link SecretsStanding}. Only its constructor blocks. */
@NullMarked
final class SecretsReview {
  private static final Logger LOG = LoggerFactory.getLogger(SecretsReview.class);

  private final HostSecrets secrets;
  private final OpenedStore store;
  private final List<String> rootKeys;
  private final Supplier<Optional<Credentials>> generated;
  private final Optional<String> keyFileSystem;
  private final Optional<String> credentialsFileSystem;

  /**
   * @param generated the root credentials that work now, unless the environment has them
   */
  SecretsReview(OpenedStore store, Supplier<Optional<Credentials>> generated) {
    secrets = store.folder().secrets();
    this.store = store;
    this.generated = generated;
    rootKeys = store.folder().rootKey().all().stream().map(RootKey::fingerprint).toList();
    keyFileSystem = secrets.keyFile().flatMap(SecretsReview::fileSystemOf);
    credentialsFileSystem =
        generated
            .get()
            .flatMap(
                _ -> fileSystemOf(SecretLinks.target(RootCredentials.file(store.data().path()))));
    new SecretsStanding(List.of(), standing().exposed())
        .conditions()
        .forEach(condition -> LOG.warn("{} {}", condition.summary(), condition.next()));
  }

  private static Optional<String> fileSystemOf(Path file) {
    try {
      return Optional.of(DriveStatus.fileSystemOf(file));
    } catch (IOException notInTheMountTable) {
      return Optional.empty();
    }
  }

  SecretsStanding standing() {
    var drives = store.drives().status().stream().map(DriveStatus::fileSystem).toList();
    var exposed = secrets.exposed();
    return new SecretsStanding(
        names(
            keyFileSystem.filter(drives::contains).isPresent(),
            credentialsFileSystem.filter(drives::contains).isPresent()),
        names(
            opensData(exposed, rootKeys, () -> new Runs(store.index().keyRing()).rekeyedTo()),
            !exposed.accessKeyId().isEmpty()
                && generated
                    .get()
                    .filter(now -> now.accessKeyId().equals(exposed.accessKeyId()))
                    .isPresent()),
        store.shares().filter(KeyShareKeeper::isKeyAtRisk).isPresent());
  }

  /**
   * Whether the exposed key still opens anything: until a rekey under a later key is complete.
   *
   * @param rootKeys the fingerprints of the present key and the earlier ones, the newest first
   */
  static boolean opensData(
      ExposedSecrets exposed, List<String> rootKeys, Supplier<Optional<String>> rekeyedTo) {
    int age = rootKeys.indexOf(exposed.rootKey());
    return age >= 0 && rekeyedTo.get().filter(rootKeys.subList(0, age)::contains).isEmpty();
  }

  private static List<String> names(boolean key, boolean credentials) {
    var names = new ArrayList<String>();
    if (key) {
      names.add(SecretsStanding.KEY);
    }
    if (credentials) {
      names.add(SecretsStanding.CREDENTIALS);
    }
    return names;
  }
}
