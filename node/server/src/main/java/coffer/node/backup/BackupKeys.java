package coffer.node.backup;

import coffer.kms.rootkey.RootKey;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.service.KeyCustody;
import coffer.node.backup.service.NodeCall;
import coffer.node.backup.service.NodeCall.Description;
import coffer.node.backup.service.NodeSecrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The keys of a backup's index, and so of its names: from a running node, or from the root key. */
public interface BackupKeys extends AutoCloseable {
  /** The key of a file, by its name in the place. */
  byte[] fileKey(String stored) throws IOException;

  /** The keys of a group's rows, under the present root key and then under the earlier ones. */
  List<byte[]> rowKeys(String group) throws IOException;

  /** The seal that a manifest with this digest must have. */
  String seal(String digest) throws IOException;

  @Override
  default void close() throws IOException {}

  /** Asks the node that serves a folder; empty if none does, or it lacks the backup's root key. */
  static Optional<BackupKeys> ofNode(Path data, Manifest manifest) {
    var found = NodeConnection.find(data);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    try (var node = found.get()) {
      var about = node.call(new NodeCall.Describe(), Description.class);
      return about.has(manifest.rootKey())
          ? Optional.of(node.again().reading(manifest))
          : Optional.empty();
    } catch (IOException stopped) {
      return Optional.empty();
    }
  }

  /** Whether a node serves the folder, and knows that the backup's root key was exported. */
  static boolean isExportedAt(Path data, Manifest manifest) {
    try (var node = NodeConnection.find(data).orElse(null)) {
      if (node == null) {
        return false;
      }
      var about = node.call(new NodeCall.Describe(), Description.class);
      return about.rootKey().equals(manifest.rootKey())
          && about.keyCustody() == KeyCustody.EXPORTED;
    } catch (IOException stopped) {
      return false;
    }
  }

  /**
   * @param rootKey stays open
   */
  static BackupKeys of(RootKey rootKey) {
    return new BackupKeys() {
      @Override
      public byte[] fileKey(String stored) {
        return new NodeSecrets(rootKey).fileKey(stored);
      }

      @Override
      public List<byte[]> rowKeys(String group) {
        return rootKey.all().stream().map(key -> new NodeSecrets(key).rowKey(group)).toList();
      }

      @Override
      public String seal(String digest) {
        return new NodeSecrets(rootKey).seal(digest);
      }
    };
  }
}
