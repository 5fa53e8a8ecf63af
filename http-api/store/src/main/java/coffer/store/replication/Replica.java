package coffer.store.replication;

import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.text.PercentCoding;
import java.util.EnumSet;
import java.util.Set;

/**
 * The copy of a version in a store that gives versions its own ids.
 *
 * @param versionId its id there
 * @param hasChecksum false if the version has a checksum that the store has not kept
 * @param isRetained whether it has been given a retention, which replication never removes
 */
public record Replica(
    String versionId, boolean isEncrypted, boolean hasChecksum, boolean isRetained) {
  /** The same after it has got the lock of its version. */
  public Replica withLockOf(ObjectInfo version) {
    return new Replica(versionId, isEncrypted, hasChecksum, isRetained || hasRetention(version));
  }

  private static boolean hasRetention(ObjectInfo version) {
    return version.headers().containsKey(ObjectLock.MODE);
  }

  /** How it falls short of its version. */
  public Set<Omission> omissions(ObjectInfo version) {
    var all = EnumSet.noneOf(Omission.class);
    if (!isEncrypted) {
      all.add(Omission.UNENCRYPTED);
    }
    if (!hasChecksum) {
      all.add(Omission.NO_CHECKSUM);
    }
    if (isRetained && !hasRetention(version)) {
      all.add(Omission.RETENTION_KEPT);
    }
    return all;
  }

  /** As a {@link ReplicationState} has it: without spaces and equals signs. */
  String text() {
    return PercentCoding.encode(versionId, false)
        + (isEncrypted ? "" : ",u")
        + (hasChecksum ? "" : ",c")
        + (isRetained ? ",r" : "");
  }

  static Replica parse(String text) {
    var id = PercentCoding.decode(text.split(",", 2)[0], false).orElseThrow();
    return new Replica(id, !text.contains(",u"), !text.contains(",c"), text.contains(",r"));
  }
}
