package coffer.node.backup.service;

import coffer.kms.mac.HmacSha256;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyCheck;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.ExposedSecrets;
import coffer.node.config.RootCredentials;
import coffer.node.config.WrappedCredentials;
import coffer.node.index.IndexBackup;
import coffer.node.runtime.mark.CheckedText;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a backup has from the root key, and never the key itself: a value by which it is recognized,
 * the seal of a manifest, and the small files of a data folder that are encrypted under it. A root
 * key that is sealed outside is there as it is in the data folder.
 */
public final class NodeSecrets {
  /** The certificate of the authority, and its private key, which the folder has encrypted. */
  private static final List<String> FILES = List.of("tls/ca.pem", "tls/ca.key");

  private static final String CREDENTIALS = "root-credentials";

  private final RootKey rootKey;

  public NodeSecrets(RootKey rootKey) {
    this.rootKey = rootKey;
  }

  /** Equal for equal root keys. */
  public String recognition() {
    return rootKey.recognition();
  }

  /** The {@link #recognition} of the root keys that this one has replaced. */
  List<String> earlier() {
    return rootKey.earlier().stream().map(RootKey::recognition).toList();
  }

  /**
   * The secrets of the present root key or of an earlier one.
   *
   * @param recognition null for the present one
   */
  NodeSecrets of(@Nullable String recognition) throws IOException {
    if (recognition == null) {
      return this;
    }
    return rootKey.all().stream()
        .filter(key -> key.recognition().equals(recognition))
        .findFirst()
        .map(NodeSecrets::new)
        .orElseThrow(
            () ->
                new IOException(
                    "this node does not have root key " + RootKey.fingerprint(recognition)));
  }

  /** The key of one file of a backup. */
  public byte[] fileKey(String stored) {
    return rootKey.derive("coffer/backup-file/v1/" + stored, 32);
  }

  /** The key of the authentication codes of a group's rows. */
  public byte[] rowKey(String group) {
    return rootKey.derive(IndexBackup.rowKeyPurpose(group), 32);
  }

  /** A code over the text that only a holder of the root key can make. */
  public String seal(String text) {
    var key = rootKey.derive("coffer/backup-seal/v1", 32);
    return HexFormat.of().formatHex(HmacSha256.of(key, text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * The encrypted files of a data folder, and its record of {@link ExposedSecrets}, by name.
   *
   * @param credentials those that Coffer made; empty if the operator gives them
   */
  Map<String, byte[]> sealed(Path data, Optional<Credentials> credentials) throws IOException {
    var sealed = new LinkedHashMap<String, byte[]>();
    for (var name : FILES) {
      if (VitalFile.exists(data.resolve(name))) {
        sealed.put(name, VitalFile.read(data.resolve(name)));
      }
    }
    var wrapped = data.resolve(RootKeys.WRAPPED_FILE);
    if (VitalFile.exists(wrapped)) {
      sealed.put(RootKeys.WRAPPED_FILE, VitalFile.read(wrapped));
    }
    if (!rootKey.earlier().isEmpty()) {
      sealed.put(RootKeys.CHECK_FILE, RootKeyCheck.rotated(rootKey));
    }
    var exposed = data.resolve(ExposedSecrets.FILE);
    if (VitalFile.exists(exposed)) {
      Optional.of(VitalFile.read(exposed, CheckedText::isIntact))
          .filter(CheckedText::isIntact)
          .ifPresent(record -> sealed.put(ExposedSecrets.FILE, record));
    }
    credentials
        .map(atStart -> RootCredentials.saved(data).orElse(atStart))
        .ifPresent(known -> sealed.put(CREDENTIALS, WrappedCredentials.wrap(known, rootKey)));
    return sealed;
  }

  /** The credentials among sealed files. */
  public Optional<Credentials> credentials(Map<String, byte[]> sealed) {
    return Optional.ofNullable(sealed.get(CREDENTIALS))
        .map(wrapped -> WrappedCredentials.unwrap(wrapped, rootKey));
  }

  /** The names of sealed files that a data folder has under the same names. */
  public static List<String> files() {
    return FILES;
  }
}
