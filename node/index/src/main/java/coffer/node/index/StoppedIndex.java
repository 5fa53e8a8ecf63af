package coffer.node.index;

import coffer.kms.ring.KeyRing.Row;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowCache;
import coffer.node.index.database.SavedRows;
import coffer.node.index.database.StoppedRows;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.raft.LogRewrite;
import coffer.node.index.log.standalone.StoppedLog;
import coffer.node.index.row.KeyRingCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredValues;
import coffer.node.index.salvage.GroupKeys;
import coffer.node.index.salvage.GroupRecovery;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.DiskAccess;
import coffer.stage.Reason;
import coffer.store.bucket.BucketNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index of a data folder that no node serves, for the steps of a rotation of the root key. Each
 * can be repeated after a crash, blocks, and throws {@link DamagedLogException} for damage.
 */
public final class StoppedIndex {
  private static final Logger LOG = LoggerFactory.getLogger(StoppedIndex.class);
  private static final String REGION = BucketGroups.REGION;
  private static final long CACHE_BYTES = 8 << 20;

  private final Path raft;
  private final BindingKey key;
  private final BoundRows bound;

  /** Also those that have a log but no rows. */
  private final List<String> groups;

  /** The folders by group; none before the first start. */
  private final Map<String, Path> folders = new LinkedHashMap<>();

  public StoppedIndex(Path data, String zone, BindingKey key) {
    this.key = key;
    bound = new BoundRows(Optional.of(key));
    raft = data.resolve("raft");
    folders.putAll(folders(data, zone));
    groups = List.copyOf(folders.keySet());
    folders.values().removeIf(folder -> Files.notExists(folder.resolve("CURRENT")));
  }

  /**
   * The folders of the rows by group, the region's first. A start opens just these, so a rotation
   * cannot leave one of its groups under the old key.
   */
  static Map<String, Path> folders(Path data, String zone) {
    var folders = new LinkedHashMap<String, Path>();
    folders.put(REGION, data.resolve("index").resolve(REGION));
    var objects = new ChosenReplica(data, GroupDirectory.OBJECTS);
    if (objects.exists()) {
      folders.put(GroupDirectory.OBJECTS, objects.rows());
    }
    folders.put(BucketGroups.ofZone(zone), data.resolve("index").resolve("zone"));
    return folders;
  }

  /**
   * Lists the directory buckets in the rows of a folder's zone whose names give another zone. Rows
   * that a crash has left only in the log are not seen.
   */
  public static List<String> bucketsOfOtherZones(Path data, String zone) {
    var folder = data.resolve("index").resolve("zone");
    var names = new ArrayList<String>();
    if (Files.exists(folder.resolve("CURRENT"))) {
      try (var rows = new SavedRows(folder)) {
        rows.forEach(
            RowKeys.kind(RowKeys.BUCKET), (rowKey, _) -> names.add(RowKeys.nameIn(rowKey)));
      } catch (IOException failed) {
        throw new DamagedLogException(Reason.of(failed));
      }
    }
    names.removeIf(name -> BucketNames.zone(name).orElse(zone).equals(zone));
    return names;
  }

  /**
   * As {@link StoppedRows#requireEntries}, for all groups of a data folder. It warns of missing
   * rows that the log can give back, since the disk has still lost something.
   */
  static void requireEntries(Path data, String zone) {
    var raft = data.resolve("raft");
    var folders = folders(data, zone);
    requireEntries(raft, folders);
    folders.forEach(
        (group, folder) -> {
          if (Files.notExists(folder.resolve("CURRENT")) && new StoppedLog(raft, group).exists()) {
            LOG.warn("the index in {} is missing; it is rebuilt from the log", folder);
          }
        });
  }

  private static void requireEntries(Path raft, Map<String, Path> folders) {
    folders.forEach(
        (group, folder) -> {
          try {
            StoppedRows.requireEntries(folder, new StoppedLog(raft, group).entries().purged());
          } catch (IOException failed) {
            throw new UncheckedIOException("cannot open the index in " + folder, failed);
          }
        });
  }

  /**
   * The groups of which a stopped node has the only replica, for {@code coffer recover}. A salvage
   * of any other would make its replicas differ.
   *
   * @param otherNodes the rest of its cluster; absent for a standalone node
   */
  public static List<GroupRecovery> recoveries(
      Path data, String zone, BindingKey key, Optional<List<Member>> otherNodes)
      throws IOException {
    var bound = new BoundRows(Optional.of(key));
    var groups = new ArrayList<GroupRecovery>();
    for (var folder : folders(data, zone).entrySet()) {
      var group = folder.getKey();
      var log = new StoppedLog(data.resolve("raft"), group);
      if (otherNodes.isEmpty() || isOnlyReplica(log, otherNodes.get())) {
        var keys =
            new GroupKeys(
                new StoredValues(bound.bindings(group)),
                bound.entryCipher(group),
                otherNodes.isEmpty() && key.allBound());
        groups.add(new GroupRecovery(folder.getValue(), log, keys));
      }
    }
    return groups;
  }

  /** Asks both sources, since either may be outdated. */
  static boolean isOnlyReplica(StoppedLog log, List<Member> otherNodes) throws IOException {
    if (log.group().equals(GroupDirectory.OBJECTS) && !otherNodes.isEmpty()) {
      // The list of members does not tell which of them hold it.
      return false;
    }
    return GroupDirectory.of(otherNodes).holders(log.group(), otherNodes).isEmpty()
        && !log.hasOtherMembers();
  }

  /**
   * Does what needs the present key, before it is replaced: gives rows of older releases their
   * codes, and applies the entries of a standalone node's log, which have codes too.
   */
  public void settle(boolean standalone) throws IOException {
    requireEntries(raft, folders);
    for (var folder : folders.values()) {
      try (var rows = new StoppedRows(folder)) {
        rows.verify();
      }
    }
    var opened = new LinkedHashMap<String, IndexRows>();
    try (var cache = new RowCache(CACHE_BYTES)) {
      try {
        folders.forEach(
            (group, folder) -> opened.put(group, new IndexRows(folder, cache, bound.guard(group))));
        if (standalone && !opened.isEmpty()) {
          bound.openAlone(raft, opened, DiskAccess.DIRECT).close();
        }
        opened.values().forEach(this::bindAll);
      } finally {
        opened.values().forEach(IndexRows::close);
      }
    }
    if (!key.allBound()) {
      key.keepAllBound();
    }
    // Finds a forged secret while the folder can still be left as it is.
    replaceKeyRing(UnaryOperator.identity());
  }

  private void bindAll(IndexRows rows) {
    while (!key.allBound() && rows.encryptNext()) {
      // Until all have a code.
    }
    rows.persist();
  }

  /**
   * Moves the codes of all rows from the key before to the present one.
   *
   * @param progress receives the group and the number of its rows that are done
   */
  public void rebind(ObjLongConsumer<String> progress) throws IOException {
    requireEntries(raft, folders);
    for (var each : folders.entrySet()) {
      var group = each.getKey();
      var bindings = bound.bindings(group);
      try (var rows = new StoppedRows(each.getValue())) {
        rows.rebind(bindings.get(1), bindings.getFirst(), done -> progress.accept(group, done));
      }
    }
  }

  /** Changes the rows of the key ring, and leaves no earlier form of them in the tables. */
  public void replaceKeyRing(UnaryOperator<Row> change) throws IOException {
    var folder = folders.get(REGION);
    if (folder != null) {
      try (var rows = new StoppedRows(folder)) {
        rows.replace(
            RowKeys.KEY_RING,
            bound.bindings(REGION).getFirst(),
            (rowKey, value) ->
                KeyRingCodec.encode(change.apply(KeyRingCodec.decode(rowKey, value))));
      }
    }
  }

  /**
   * Moves the entries of all logs, and the secrets in them, under the present key. They mean what
   * they meant, so replicas may differ in this. A standalone node must have {@linkplain #settle
   * applied} them all.
   */
  public void rewrapLog() throws IOException {
    for (var group : groups) {
      var cipher = bound.entryCipher(group);
      LogRewrite.run(raft, group, entry -> cipher.rewritten(entry, this::rewrapped));
    }
  }

  private byte[] rewrapped(byte[] entry) {
    var changes = RowChanges.decode(entry);
    if (!changes.touches(RowKeys.KEY_RING)) {
      return entry;
    }
    var rewrapped = new RowChanges();
    changes
        .rows()
        .forEach(
            (rowKey, put) ->
                put.ifPresentOrElse(
                    value -> rewrapped.put(rowKey, bound.rewrapped(rowKey, value)),
                    () -> rewrapped.delete(rowKey)));
    return rewrapped.encode();
  }
}
