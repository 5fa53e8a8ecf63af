package coffer.node.cluster.rotation;

import coffer.audit.AuditRekey;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyRotation;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.config.WrappedCredentials;
import coffer.node.index.StoppedIndex;
import coffer.node.peer.tls.IdentityFiles;
import coffer.node.runtime.Count;
import coffer.stage.Reason;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * The steps of a rotation that change a locked data folder before its index is open. The command
 * takes them, and every start those that are left. Each can be repeated, and the stage is recorded
 * after it. Blocks.
 *
 * @param progress receives a sentence after each step
 */
public record FolderRotation(
    DataFolder folder,
    String zone,
    RootKey rootKey,
    InstantSource clock,
    Consumer<String> progress) {

  /**
   * Moves the private keys of TLS, the root credentials and the audit log, which are needed before
   * the index.
   */
  public void moveFiles() {
    if (stage() != Stage.SWITCHED) {
      return;
    }
    try {
      IdentityFiles.rewrap(DataFolder.tls(folder.path()), rootKey);
      WrappedCredentials.rewrap(folder.path(), rootKey);
      var keys = AuditKeys.of(folder, rootKey);
      AuditRekey.run(AuditKeys.log(folder), keys.get(1), keys.getFirst());
    } catch (IOException failed) {
      throw interrupted(failed);
    }
    progress.accept("the keys of TLS and the audit log are under the new root key");
  }

  /**
   * Takes the steps in the index that need no other node.
   *
   * @throws coffer.node.index.log.DamagedLogException when the index is damaged
   */
  public void moveIndex() {
    if (stage() == Stage.DONE) {
      return;
    }
    var index = new StoppedIndex(folder.path(), zone, new FolderBinding(rootKey, folder.path()));
    var secrets = new RingSecrets(rootKey);
    try {
      if (stage() == Stage.SWITCHED) {
        index.rebind(
            (group, rows) ->
                progress.accept(Count.of(rows, "index row") + " of " + group + " reauthenticated"));
        reach(Stage.WAITING);
      }
      if (folder.place().isEmpty() && !stage().reaches(Stage.REWRAPPED)) {
        reach(Stage.REWRAPPING);
        index.replaceKeyRing(row -> secrets.renewed(row, clock));
        progress.accept("KMS keys and secret access keys are under the new root key");
        reach(Stage.REWRAPPED);
      }
      if (stage() == Stage.REWRAPPED) {
        index.replaceKeyRing(secrets::rewrapped);
        index.rewrapLog();
        // Hard links to old tables, if a backup was killed.
        DataFolder.delete(folder.path().resolve("backup"));
        progress.accept("log and tables have no earlier forms of the secrets");
        reach(Stage.DONE);
      }
    } catch (IOException failed) {
      throw interrupted(failed);
    }
  }

  private Stage stage() {
    return rootKey.rotation().stage();
  }

  private void reach(Stage stage) throws IOException {
    RootKeyRotation.reach(stage, rootKey, folder.path());
  }

  private StartException interrupted(IOException cause) {
    return new StartException(
        ("the rotation to root key %s has stopped: %s. Remove the cause, then start the node with"
                + " that key to resume the rotation")
            .formatted(rootKey.fingerprint(), Reason.of(cause)));
  }
}
