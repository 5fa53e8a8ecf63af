package coffer.node.index;

import coffer.node.index.checkpoint.RowKeyring;
import coffer.node.index.database.EntryCipher;
import coffer.node.index.database.EntryGuard.Readers;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowGuard;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.standalone.StandaloneLogs;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.KeyRingCodec;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.level.Levels;
import coffer.node.runtime.DiskAccess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The encryption of this node's index rows and log entries under the cluster's root key, with one
 * guard per group.
 */
final class BoundRows {

  /** Limit of refusals kept until the first listener registers. */
  private static final int PENDING_MAX = 64;

  private static final int ENTRY_KEY_BYTES = 32;

  private final Optional<BindingKey> key;
  private final List<Consumer<RefusedRow>> listeners = new ArrayList<>();
  private final List<RefusedRow> pending = new ArrayList<>();

  /**
   * @param key empty where rows are not authenticated, as in tests of other things
   */
  BoundRows(Optional<BindingKey> key) {
    this.key = key;
  }

  /** Creates the guard of a group's rows; call once per group. */
  RowGuard guard(String group) {
    var guard =
        bindings(group).stream()
            .findFirst()
            .map(codes -> RowGuard.of(codes, key.orElseThrow().allBound()))
            .orElseGet(RowGuard::none);
    guard.onRefused(row -> report(new RefusedRow(group, row.kind(), row.bucketId(), row.name())));
    return guard;
  }

  /**
   * The codes of a group's rows, also of one that this node has no replica of: under the present
   * root key, then under the earlier ones. None where rows are not authenticated.
   */
  List<RowBinding> bindings(String group) {
    return rowKeys(group).stream().map(RowBinding::new).toList();
  }

  /** The keys of the {@link #bindings}. */
  List<byte[]> rowKeys(String group) {
    var purpose = IndexBackup.rowKeyPurpose(group);
    var keys = new ArrayList<byte[]>();
    key.ifPresent(
        known -> {
          keys.add(known.derive(purpose, RowBinding.KEY_BYTES));
          keys.addAll(known.deriveEarlier(purpose, RowBinding.KEY_BYTES));
        });
    return keys;
  }

  /** The keys by which a group's rows are verified when another node sends their files. */
  RowKeyring keyring(String group) {
    return new RowKeyring(bindings(group), () -> !unfinished());
  }

  /** The value of a row, with no secret left under a root key that the cluster has given up. */
  byte[] rewrapped(byte[] rowKey, byte[] value) {
    return key.isPresent() && rowKey[0] == RowKeys.KEY_RING
        ? KeyRingCodec.encode(key.get().rewrapped(KeyRingCodec.decode(rowKey, value)))
        : value;
  }

  private synchronized void report(RefusedRow row) {
    if (listeners.isEmpty() && pending.size() < PENDING_MAX) {
      pending.add(row);
    }
    listeners.forEach(listener -> listener.accept(row));
  }

  /**
   * Registers a listener for refused rows; it also receives those refused before the first one
   * registered.
   */
  synchronized void onRefused(Consumer<RefusedRow> listener) {
    listeners.add(listener);
    pending.forEach(listener);
    pending.clear();
  }

  /**
   * Opens the logs of a standalone node and turns on the linking of their entries, since changes
   * lost from the rows in a crash exist only in the log.
   *
   * @throws DamagedLogException also when the log holds entries that this node did not write
   */
  StandaloneLogs openAlone(Path raft, Map<String, IndexRows> rows, DiskAccess disks) {
    key.ifPresent(
        known -> rows.forEach((group, of) -> of.chain(entryCipher(group), known.allBound())));
    try {
      var logs = StandaloneLogs.open(raft, rows, disks);
      rows.values().forEach(IndexRows::replayed);
      return logs;
    } catch (ForgedRowException forged) {
      throw new DamagedLogException("the log in " + raft + " holds " + forged.getMessage());
    }
  }

  /**
   * Turns on the encryption of log entries in a cluster, for when all nodes can read them. Call it
   * before the logs are opened.
   */
  void encryptEntries(Map<String, IndexRows> rows, ClusterLevel level) {
    if (key.isPresent()) {
      rows.forEach(
          (group, of) ->
              of.entryGuard().inCluster(entryCipher(group), () -> readers(group, level.levels())));
    }
  }

  /**
   * A leader of the region has all its rows, so one without members is founding the cluster, with
   * the level of this release. The leader of another group may just be waiting for those rows.
   */
  static Readers readers(String group, Levels levels) {
    if (levels.members().isEmpty()) {
      return group.equals(BucketGroups.REGION) ? Readers.ENCRYPTED : Readers.UNKNOWN;
    }
    return levels.cluster() >= FeatureLevel.SECRECY.number() ? Readers.ENCRYPTED : Readers.PLAIN;
  }

  /** The keys of a group's log entries. */
  EntryCipher entryCipher(String group) {
    var known = key.orElseThrow();
    var purpose = "coffer/index-entries/v2/" + group;
    var keys = new ArrayList<byte[]>();
    keys.add(known.derive(purpose, ENTRY_KEY_BYTES));
    keys.addAll(known.deriveEarlier(purpose, ENTRY_KEY_BYTES));
    return new EntryCipher(
        keys, known::sharedAge, known.derive("coffer/index-entries/v1/" + group, ENTRY_KEY_BYTES));
  }

  /** Whether rows of an older release may still lack a code. */
  boolean unfinished() {
    return key.filter(known -> !known.allBound()).isPresent();
  }
}
