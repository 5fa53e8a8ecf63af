package coffer.node.cluster.rotation;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyCheck;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.StartException;
import coffer.node.index.BindingKey;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** The keys that authenticate a data folder's index rows, derived from the root key. */
public final class FolderBinding implements BindingKey {
  private final RootKey rootKey;
  private final Path check;
  private volatile boolean allBound;

  /**
   * @param data the folder that {@link RootKeys#open} has opened with this key
   */
  public FolderBinding(RootKey rootKey, Path data) {
    this.rootKey = rootKey;
    check = data.resolve(RootKeys.CHECK_FILE);
    try {
      allBound = RootKeyCheck.verify(rootKey, check);
    } catch (IOException failed) {
      throw new StartException("cannot read " + check + ": " + Reason.of(failed));
    }
  }

  @Override
  public byte[] derive(String purpose, int length) {
    return rootKey.derive(purpose, length);
  }

  @Override
  public List<byte[]> deriveEarlier(String purpose, int length) {
    return rootKey.earlier().stream().map(key -> key.derive(purpose, length)).toList();
  }

  @Override
  public int sharedAge() {
    return rootKey.rotation().sharedAge();
  }

  @Override
  public Row rewrapped(Row row) {
    return new RingSecrets(rootKey).rewrapped(row);
  }

  @Override
  public boolean allBound() {
    return allBound;
  }

  @Override
  public void keepAllBound() {
    try {
      RootKeyCheck.requireMacs(rootKey, check);
      allBound = true;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
