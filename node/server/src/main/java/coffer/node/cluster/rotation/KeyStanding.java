package coffer.node.cluster.rotation;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.Rotation.Stage;

/**
 * What a node tells others about its root key. Keys appear as their fingerprints.
 *
 * @param shared the key that it wraps under
 */
record KeyStanding(String present, String shared, Stage stage) {
  static KeyStanding of(RootKey key) {
    var stage = key.rotation().stage();
    return new KeyStanding(key.fingerprint(), key.shared().fingerprint(), stage);
  }

  /** Whether it has that key, and has come so far with it. */
  boolean reaches(String key, Stage wanted) {
    return present.equals(key) && stage.reaches(wanted);
  }
}
