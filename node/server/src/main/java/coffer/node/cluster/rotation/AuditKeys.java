package coffer.node.cluster.rotation;

import coffer.kms.rootkey.RootKey;
import coffer.node.config.DataFolder;
import java.nio.file.Path;
import java.util.List;

/** The audit log of a data folder and its keys, which belong to this node alone. */
public final class AuditKeys {
  private static final String PURPOSE = "coffer/audit-log/v1/";

  private AuditKeys() {}

  /** The current file. */
  public static Path log(DataFolder folder) {
    return folder.path().resolve("audit.log");
  }

  /** The key of new records, then those of the earlier root keys. */
  public static List<byte[]> of(DataFolder folder, RootKey rootKey) {
    return rootKey.all().stream()
        .map(key -> key.derive(PURPOSE + folder.nodeId(), RootKey.BYTES))
        .toList();
  }
}
