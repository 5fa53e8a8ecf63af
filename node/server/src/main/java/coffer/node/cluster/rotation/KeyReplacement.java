package coffer.node.cluster.rotation;

import coffer.kms.rootkey.GeneratedKeyFile;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeyRotation;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.SecretLinks;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.StoppedIndex;
import coffer.node.index.log.DamagedLogException;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The replacement of a stopped node's root key. Repeated with the same arguments, it goes on where
 * it was interrupted.
 *
 * @param settings those of the node until now
 * @param secrets gives those of the locked folder
 * @param newKey a key file, or a copy of the file in which another node has the new key
 * @param newPassphrase the file with the passphrase of the new key
 * @param progress receives sentences for the operator
 */
public record KeyReplacement(
    NodeConfiguration settings,
    Function<DataFolder, HostSecrets> secrets,
    Optional<Path> newKey,
    Optional<Path> newPassphrase,
    InstantSource clock,
    Consumer<String> progress) {

  /**
   * Blocks.
   *
   * @throws StartException with the reason
   */
  public void run() {
    KeyStatus.requireKey(DataFolder.openUnlocked(settings.data()));
    var target = target();
    try (var folder = DataFolder.open(settings.data(), settings.zone())) {
      var onHost = secrets.apply(folder);
      onHost.findKey();
      var parts = StoreParts.of(folder, settings.rootKey(), clock);
      if (!parts.flaws().isEmpty()) {
        throw parts.refusal(parts.flaws());
      }
      try (var key = rotated(folder, onHost, parts, target)) {
        finish(folder, key);
        advise(folder, key, target);
      }
    } catch (DamagedLogException damage) {
      throw new StartException(
          damage.getMessage() + ". Start the node, which repairs that or says what to do");
    }
  }

  /** Where the folder will have its key. */
  private RootKeySource target() {
    var source = settings.rootKey();
    if (newPassphrase.isPresent() && !(source instanceof Passphrase)) {
      throw new StartException(
          "--new-passphrase-file needs the current passphrase in COFFER_ROOT_PASSPHRASE");
    }
    return switch (source) {
      case GeneratedFile _, Outside _ -> source;
      case Passphrase present ->
          PassphraseChange.read(
              required(newPassphrase, "--new-passphrase-file: the old passphrase must not open it"),
              present);
      case KeyFile _ ->
          new KeyFile(required(newKey, "--new-key with a file created by openssl rand -hex 32"));
    };
  }

  private static Path required(Optional<Path> option, String which) {
    return option.orElseThrow(() -> new StartException("the new root key needs " + which));
  }

  /** Returns the key of the folder after the switch, which an earlier run may have made. */
  private RootKey rotated(
      DataFolder folder, HostSecrets onHost, StoreParts parts, RootKeySource target) {
    RootKey present;
    try {
      present = RootKeys.open(settings.rootKey(), folder.path());
    } catch (RootKeyException refused) {
      return switchedBefore(folder, target, refused);
    }
    try (present;
        var next =
            newKey
                .map(file -> RootKeyRotation.read(file, target))
                .orElseGet(RootKeyRotation::generate)) {
      parts.require(present);
      // The new key must reach no drive, and no file of the operator's.
      onHost.moveOffDrive(present);
      if (target instanceof GeneratedFile) {
        onHost.takeKey(present);
      }
      boolean unfinished = present.rotation().stage() != Stage.DONE;
      if (next.fingerprint().equals(present.fingerprint()) || (unfinished && newKey.isEmpty())) {
        return kept(folder, present);
      }
      finish(folder, present);
      requireFit(next, present, KeyStatus.peers(settings, folder));
      settle(folder, present);
      var key = RootKeyRotation.switchTo(next, present, target, folder.path());
      progress.accept(
          "the root key is %s from now on, in place of %s"
              .formatted(key.fingerprint(), present.fingerprint()));
      return key;
    }
  }

  private RootKey switchedBefore(DataFolder folder, RootKeySource target, RootKeyException old) {
    if (target.equals(settings.rootKey())) {
      throw old;
    }
    RootKey key;
    try {
      key = RootKeys.open(target, folder.path());
    } catch (RootKeyException neither) {
      throw old;
    }
    if (key.earlier().isEmpty()) {
      key.close();
      throw old;
    }
    if (target instanceof Passphrase && key.rotation().stage() == Stage.DONE) {
      // It may as well have got that passphrase without a rotation.
      try (key) {
        throw new StartException(
            ("root key %s has the new passphrase already, and nothing was changed. To rotate it,"
                    + " give that passphrase in COFFER_ROOT_PASSPHRASE")
                .formatted(key.fingerprint()));
      }
    }
    progress.accept("the root key is " + key.fingerprint() + " already");
    return key;
  }

  /** Goes on with the present key, which must then be the one that the operator means. */
  private RootKey kept(DataFolder folder, RootKey present) {
    if (present.earlier().isEmpty() || newPassphrase.isPresent()) {
      throw new StartException(
          newKey.isPresent()
              ? "--new-key is the current root key, " + present.fingerprint()
              : "the rotation to root key %s is not finished: see coffer root-key status"
                  .formatted(present.fingerprint()));
    }
    progress.accept("the root key is " + present.fingerprint() + " already");
    return RootKeys.open(settings.rootKey(), folder.path());
  }

  /** Refuses a key with which the cluster would never agree on one. */
  static void requireFit(RootKey next, RootKey present, PeerKeys peers) {
    var wanted = next.fingerprint();
    if (present.earlier().stream().anyMatch(key -> key.fingerprint().equals(wanted))) {
      throw new StartException("--new-key is " + wanted + ", an earlier root key of this store");
    }
    var ahead = peers.ahead(present);
    if (ahead.stream().anyMatch(peer -> peer.standing().present().equals(wanted))) {
      return;
    }
    if (!ahead.isEmpty()) {
      throw new StartException(
          ("%s was rotated to root key %s, and all nodes need the same: name its key file, or a"
                  + " copy of its root-key, root-key.sealed or root-key.wrapped, with --new-key")
              .formatted(ahead.getFirst().name(), ahead.getFirst().standing().present()));
    }
    if (present.rotation().stage() != Stage.DONE) {
      throw new StartException(
          "the rotation to root key %s is not finished: see coffer root-key status"
              .formatted(present.fingerprint()));
    }
  }

  private void settle(DataFolder folder, RootKey present) {
    // Rows are encrypted from here on.
    folder.closeToEarlierReleases(() -> {});
    try {
      new StoppedIndex(folder.path(), settings.zone(), new FolderBinding(present, folder.path()))
          .settle(folder.place().isEmpty());
    } catch (IOException failed) {
      throw new StartException(Reason.of(failed) + "; the root key is unchanged");
    }
    progress.accept("the index is intact");
  }

  private void finish(DataFolder folder, RootKey key) {
    var rotation = new FolderRotation(folder, settings.zone(), key, clock, progress);
    rotation.moveFiles();
    rotation.moveIndex();
  }

  private void advise(DataFolder folder, RootKey key, RootKeySource target) {
    var file =
        switch (target) {
          case GeneratedFile _ -> folder.path().resolve(RootKeys.GENERATED_FILE);
          case Passphrase _ -> folder.path().resolve(RootKeys.SEALED_FILE);
          case KeyFile(var given) -> given;
          case Outside _ -> folder.path().resolve(RootKeys.WRAPPED_FILE);
        };
    progress.accept(
        switch (target) {
          case GeneratedFile _ ->
              "save the new key with coffer root-key export, and start the node";
          case Passphrase _ ->
              "start the node with the new passphrase, and keep the old one until the next backup";
          case KeyFile _ ->
              "name %s in root-key-file, save the new key with coffer root-key export, and start the node"
                  .formatted(file);
          case Outside _ -> "start the node";
        });
    if (key.rotation().stage() != Stage.DONE) {
      progress.accept(
          ("then rotate each other node that is not rotated yet, with a copy of %s as --new-key;"
                  + " coffer root-key status shows which nodes remain")
              .formatted(file));
      return;
    }
    progress.accept("if the old key has leaked, run coffer rekey once the node is started");
    progress.accept(
        ("this node no longer needs key %s. Destroy it when all nodes are rotated, and coffer"
                + " backup list shows no backup with it that you still need")
            .formatted(key.earlier().getFirst().fingerprint()));
    if (target instanceof GeneratedFile) {
      var replaced =
          new GeneratedKeyFile(SecretLinks.target(file)).beside(key.earlier().getFirst());
      progress.accept("until you delete it, that key is in " + replaced);
    }
  }
}
