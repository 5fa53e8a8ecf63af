package coffer.node.start;

import coffer.kms.rootkey.RootKey;
import coffer.node.cluster.report.SettingDigests;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.SharedSettings;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * The digests of this node's settings. They are computed again when the root credentials or the
 * root key that all nodes have are rotated, which needs no restart. Thread-safe.
 */
final class OwnSettingDigests {
  private final NodeConfiguration settings;

  private byte[] key;
  private @Nullable Computed last;

  private record Computed(Credentials root, SettingDigests digests) {}

  OwnSettingDigests(NodeConfiguration settings, RootKey rootKey) {
    this.settings = settings;

    synchronized (this) {
      rootKey.onShared(this::rotate);
      key = derive(rootKey.shared());
    }
  }

  private static byte[] derive(RootKey shared) {
    return shared.derive("coffer/settings/v1", RootKey.BYTES);
  }

  private synchronized void rotate(RootKey shared) {
    key = derive(shared);
    last = null;
  }

  synchronized SettingDigests with(Credentials root) {
    if (last == null || !last.root().equals(root)) {
      last = new Computed(root, SettingDigests.of(SharedSettings.of(settings, root), key));
    }
    return last.digests();
  }
}
