package coffer.node.index;

import coffer.kms.ring.KeyUseTable;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.VitalRows;
import coffer.node.index.decision.RestoreDecision;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredValues;
import coffer.node.peer.placement.BucketHome;
import coffer.node.runtime.rocksdb.ManifestFile;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The part of the index that saves a group's rows, and writes saved rows. */
public final class IndexBackup {
  /** See {@link RestoreDecision#MARK}. */
  public static final String RESTORE_MARK = RestoreDecision.MARK;

  /** The rows of the key ring that are written without any client. */
  private static final Set<String> WRITTEN_WHEN_IDLE =
      Set.of(KeyUseTable.START, StorePause.ROW, LastBackup.ROW, ExportedKey.ROW);

  private final Map<String, IndexRows> rows;
  private final IndexCalls calls;
  private final BoundRows bound;

  IndexBackup(Map<String, IndexRows> rows, IndexCalls calls, BoundRows bound) {
    this.rows = Map.copyOf(rows);
    this.calls = calls;
    this.bound = bound;
  }

  /** The purpose for which the key of a group's rows is derived from the root key. */
  public static String rowKeyPurpose(String group) {
    return "coffer/index-rows/v1/" + group;
  }

  /** The groups that this node has a replica of. */
  public Set<String> groups() {
    return rows.keySet();
  }

  /** Whether rows without an authentication code may be among those of a checkpoint. */
  public boolean unbound() {
    return bound.unfinished();
  }

  /**
   * Saves the rows of a group in a new folder, for {@link SavedIndex}: hard links to the table
   * files, as of one entry of its log. Blocks.
   */
  public void checkpoint(String group, Path folder) throws IOException {
    of(group).checkpoint(folder);
    if (ManifestFile.isIntact(folder)) {
      VitalRows.addTo(folder);
    }
  }

  /** As {@link IndexNode#caughtUp}, for one group. */
  public CompletionStage<Void> caughtUp(String group) {
    return RowCatchUp.of(Map.of(group, of(group)), calls);
  }

  /** Reports a damaged file, and returns whether the rows will be replaced from another node. */
  public boolean reportDamage(String group, String file) {
    return of(group).health().found(RowFiles.damage("a backup found " + file + " damaged"));
  }

  /** Whether this node's rows are damaged, and wait for their replacement. */
  public boolean awaitsReplacement(String group) {
    return of(group).health().damaged();
  }

  /** Whether the group has no bucket and, for the region, no KMS key and no identity. Blocks. */
  public boolean isEmpty(String group) {
    return of(group)
        .read(
            view -> {
              var keys = RowKeys.kind(RowKeys.KEY_RING);
              try (var cursor = view.cursor(keys)) {
                cursor.seek(keys);
                while (cursor.on(keys)
                    && WRITTEN_WHEN_IDLE.contains(RowKeys.nameIn(cursor.key()))) {
                  cursor.next();
                }
                return !cursor.on(keys) && !view.hasAny(RowKeys.kind(RowKeys.BUCKET));
              }
            });
  }

  private IndexRows of(String group) {
    var found = rows.get(group);
    if (found == null) {
      throw new IllegalArgumentException("no group " + group);
    }
    return found;
  }

  /**
   * Authenticates rows of a backup and writes them to a group.
   *
   * @param from the group that they were saved from
   * @param to the group that gets them: the one that takes new buckets of their kind, or for
   *     another zone's buckets that of the only node. The region's key ring always goes to the
   *     region
   * @param unbound whether rows without a code are accepted, see {@link #unbound}
   * @param encoded a batch of {@link SavedIndex}
   * @return number of rows left out, since they were changed on the disk
   */
  public CompletionStage<Integer> restore(String from, String to, boolean unbound, byte[] encoded) {
    var values = values(from);
    boolean leavesRegion = from.equals(BucketGroups.REGION) && !to.equals(from);
    var keyRing = new RowChanges();
    var restored = new RowChanges();
    int refused = 0;
    for (var row : RowChanges.decode(encoded).rows().entrySet()) {
      var key = row.getKey();
      var value = open(values, unbound, key, row.getValue().orElseThrow());
      if (value.isEmpty()) {
        refused++;
      } else if (leavesRegion && key[0] == RowKeys.KEY_RING) {
        keyRing.put(key, value.get());
      } else {
        restored.put(key, from.equals(to) ? value.get() : moved(key, value.get(), to));
      }
    }
    int left = refused;
    // The keys go first, so that no bucket appears without them.
    var keysWritten =
        keyRing.isEmpty()
            ? CompletableFuture.<Void>completedStage(null)
            : write(BucketGroups.REGION, keyRing);
    return keysWritten.thenCompose(_ -> write(to, restored)).thenApply(_ -> left);
  }

  private CompletionStage<Void> write(String group, RowChanges rows) {
    return calls
        .call(group, new IndexCall.Restore(rows.encode()), IndexReply.Done.class)
        .thenAccept(_ -> {});
  }

  /**
   * Writes a delete marker for each object that a restore leaves out, so that no older version
   * passes for it.
   *
   * @param encoded a batch of {@link SavedDamage#forEachHiddenBatch}
   * @see #restore
   */
  public CompletionStage<Void> hide(String from, String to, boolean unbound, byte[] encoded) {
    var values = values(from);
    var markers = new RowChanges();
    for (var row : RowChanges.decode(encoded).rows().entrySet()) {
      var key = SavedVersion.keyIn(row.getKey());
      var bucketId = HexFormat.of().formatHex(row.getKey(), 1, 1 + RowKeys.ID_BYTES);
      open(values, unbound, row.getKey(), row.getValue().orElseThrow())
          .map(value -> RestoreDecision.markerAbove(ObjectRow.decode(key, value)))
          .ifPresent(
              marker ->
                  markers.put(
                      RowKeys.version(bucketId, key, marker.version().order()), marker.encode()));
    }
    return write(to, markers);
  }

  /**
   * The restore of single objects.
   *
   * @see #restore
   */
  public ObjectRestore objects(String from, boolean unbound) {
    var values = values(from);
    return new ObjectRestore(
        this::of, calls, values, (key, stored) -> open(values, unbound, key, stored));
  }

  /** The keys of a group's saved rows, which may be under an earlier root key. */
  public List<byte[]> rowKeys(String group) {
    return bound.rowKeys(group);
  }

  private StoredValues values(String group) {
    return new StoredValues(bound.bindings(group));
  }

  private Optional<byte[]> open(StoredValues values, boolean unbound, byte[] key, byte[] stored) {
    return values.authentic(key, stored, unbound).map(value -> bound.rewrapped(key, value));
  }

  /** A bucket keeps its name and id, and gets the zone or group that has it from now on. */
  private static byte[] moved(byte[] key, byte[] value, String to) {
    if (key[0] != RowKeys.BUCKET) {
      return value;
    }
    var name = RowKeys.nameIn(key);
    var bucket = BucketCodec.decode(name, value);
    if (bucket.kind() == BucketKind.GENERAL_PURPOSE) {
      return BucketCodec.encode(BucketHome.in(to, bucket));
    }
    return BucketCodec.encode(
        new Bucket(
            bucket.name(),
            bucket.kind(),
            bucket.id(),
            bucket.account(),
            bucket.region(),
            Optional.of(to.substring(BucketGroups.ofZone("").length())),
            bucket.locationType(),
            bucket.created(),
            bucket.configuration(),
            bucket.version()));
  }
}
