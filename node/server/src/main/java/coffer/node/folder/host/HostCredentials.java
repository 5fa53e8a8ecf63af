package coffer.node.folder.host;

import coffer.kms.rootkey.RootKey;
import coffer.node.config.DataFolder;
import coffer.node.config.RootCredentials;
import coffer.node.config.SecretLinks;
import coffer.node.config.WrappedCredentials;
import coffer.node.runtime.mark.CheckedProperties;
import coffer.stage.Reason;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files with the generated root credentials of a locked folder: wrapped on the drive, and in
 * the clear in the host folder. Methods block.
 */
record HostCredentials(HostPlace place, DataFolder folder) {
  private static final Logger LOG = LoggerFactory.getLogger(HostCredentials.class);

  Path link() {
    return RootCredentials.file(folder.path());
  }

  Path file() {
    return RootCredentials.file(place.path());
  }

  /** The wrapped file counts, since only it is authentic. The others stand in for it. */
  Optional<Credentials> saved(RootKey rootKey) throws IOException {
    try {
      return WrappedCredentials.read(folder.path(), rootKey).or(this::inTheClear);
    } catch (CheckedProperties.DamagedException damaged) {
      LOG.warn("{}", Reason.of(damaged));
      return Optional.of(inTheClear().orElseThrow(() -> damaged));
    }
  }

  private Optional<Credentials> inTheClear() {
    return RootCredentials.saved(folder.path())
        .or(
            () ->
                place.of(folder.nodeId()).stream()
                    .flatMap(at -> RootCredentials.saved(at).stream())
                    .findFirst());
  }

  /** Writes them to the drive, and then to the host folder. */
  void store(Credentials next, RootKey rootKey) throws IOException {
    if (!isWrapped(next, rootKey)) {
      WrappedCredentials.write(folder.path(), next, rootKey);
    }
    show(next);
  }

  private boolean isWrapped(Credentials expected, RootKey rootKey) throws IOException {
    try {
      return WrappedCredentials.read(folder.path(), rootKey).equals(Optional.of(expected));
    } catch (CheckedProperties.DamagedException damaged) {
      return false;
    }
  }

  /** Writes them to the host folder, and links to them. */
  void show(Credentials shown) throws IOException {
    RootCredentials.keep(shown, place.claim());
    SecretLinks.set(link(), file());
  }
}
