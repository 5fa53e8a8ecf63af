package coffer.node.start;

import coffer.audit.AuditLog;
import coffer.audit.AuditShelf;
import coffer.audit.AuditVerification;
import coffer.audit.AuditVerification.Report;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeys;
import coffer.logfile.Rotation;
import coffer.node.cluster.rotation.AuditKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import java.io.IOException;
import java.time.Clock;
import java.util.Arrays;

/** The audit log of a data folder, whose key belongs to this node alone. */
public final class AuditFolder {
  private AuditFolder() {}

  static AuditLog open(DataFolder folder, RootKey rootKey, Rotation rotation, Clock clock)
      throws IOException {
    var key = AuditKeys.of(folder, rootKey.alone()).getFirst();
    try {
      return new AuditLog(AuditKeys.log(folder), key, rotation, clock);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  static AuditShelf shelf(DataFolder folder) {
    return AuditShelf.ofWriter(folder.path(), folder.nodeId());
  }

  /**
   * Checks the log of a node, which may be running.
   *
   * @throws StartException when there is no data folder, or the root key is another one
   */
  public static Report verify(NodeConfiguration settings) {
    var folder = DataFolder.openUnlocked(settings.data());
    try (var rootKey = RootKeys.open(settings.rootKey(), folder.path())) {
      return AuditVerification.verify(AuditKeys.log(folder), AuditKeys.of(folder, rootKey));
    } catch (IOException failed) {
      throw new StartException("cannot read the audit log: " + Reason.of(failed));
    }
  }
}
