package coffer.node.storage.disk;

import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.catalogue.TableUsage;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The compaction of packed tables, which frees the space of deleted blobs: live chunks of tables
 * that are less than half full are copied to a new one, and the old ones deleted. Not thread-safe,
 * and must not run concurrently with the move of a journal file.
 */
final class TableCompaction {
  private static final Logger LOG = LoggerFactory.getLogger(TableCompaction.class);
  private static final double LIVE_SHARE_MAX = 0.5;

  /** While room is scarce: deleting a fifth of a full disk's objects must make room. */
  private static final double SCARCE_LIVE_SHARE_MAX = 0.9;

  /** Approximate limit of live bytes in a new table. */
  private static final long COPIED_BYTES_MAX = 64L << 20;

  /** Tables that are looked at in one step. */
  private static final int PAGE = 1024;

  private static final long DONE = -1;

  private final PackedBlobs blobs;
  private final SharedFileChecks checks;
  private final Deque<List<Long>> chosen = new ArrayDeque<>();

  /** The table at which the search for garbage goes on. */
  private long next = DONE;

  /** Whether room was scarce when the search began. */
  private boolean thorough;

  /** The tables that stay because they have failed their check. */
  private final Set<Long> kept = new HashSet<>();

  /**
   * The tables in which a live chunk cannot be read, each with its live weight at that time. Such a
   * table stays, since reads must report the damage and a read error can pass. It is tried again
   * when one of its blobs has been repaired or deleted.
   */
  private final Map<Long, Long> damaged = new HashMap<>();

  TableCompaction(PackedBlobs blobs, SharedFileChecks checks) {
    this.checks = checks;
    this.blobs = blobs;
  }

  /**
   * Does a step of a compaction, if enough was deleted since the last one.
   *
   * @param scarce whether the disk is nearly full
   * @return whether there may be more to do
   */
  boolean compact(ChunkDatabase db, Path pending, boolean scarce)
      throws IOException, RocksDBException {
    if (!db.catalogue().isComplete()) {
      return false;
    }
    if (!chosen.isEmpty()) {
      copy(db, pending, chosen.remove());
    } else if (next != DONE) {
      search(db);
    } else if (blobs.compactionIsDue(db, scarce) || (scarce && !thorough)) {
      thorough = scarce;
      next = 0;
    } else {
      thorough = scarce;
      return false;
    }
    return true;
  }

  /** Lists the tables that may hold a chunk of a deleted blob. */
  static List<Long> withGarbage(ChunkDatabase db) throws RocksDBException {
    var tables = new ArrayList<Long>();
    for (long from = 0; from != DONE; ) {
      var page = db.catalogue().tables(from, PAGE);
      from = page.size() < PAGE ? DONE : page.getLast().table() + 1;
      page.stream()
          .filter(usage -> usage.written() == 0 || usage.live() != usage.written())
          .forEach(usage -> tables.add(usage.table()));
    }
    return tables;
  }

  /** Compacts one table however little that frees. Returns false if the table has to stay. */
  boolean compactNow(ChunkDatabase db, Path pending, long table)
      throws IOException, RocksDBException {
    if (blobs.pinned().contains(table)) {
      return false;
    }
    copy(db, pending, List.of(table));
    return !kept.contains(table) && !damaged.containsKey(table);
  }

  private void search(ChunkDatabase db) throws RocksDBException {
    var page = db.catalogue().tables(next, PAGE);
    next = page.size() < PAGE ? DONE : page.getLast().table() + 1;
    var sizes = new HashMap<Long, Long>();
    var live = new HashMap<Long, Long>();
    for (var usage : page) {
      sizes.put(usage.table(), usage.written());
      live.put(usage.table(), Math.max(0, usage.live()));
    }
    sizes.keySet().removeAll(blobs.pinned());
    sizes.keySet().removeAll(kept);
    sizes.keySet().removeIf(table -> Objects.equals(damaged.get(table), live.get(table)));
    chosen.addAll(choose(sizes, live, thorough ? SCARCE_LIVE_SHARE_MAX : LIVE_SHARE_MAX));
  }

  /**
   * Groups tables to be merged into one each; those without live bytes are in the first group.
   *
   * @param sizes weights of the tables, by number
   * @param live weights that rows refer to, by number
   */
  static List<List<Long>> choose(Map<Long, Long> sizes, Map<Long, Long> live, double liveShareMax) {
    var candidates =
        sizes.keySet().stream()
            .filter(
                table ->
                    live.getOrDefault(table, 0L) < liveShareMax * sizes.getOrDefault(table, 0L))
            .sorted(Comparator.comparing(table -> live.getOrDefault(table, 0L)))
            .toList();
    var chosen = new ArrayList<List<Long>>();
    var together = new ArrayList<Long>();
    long bytes = 0;
    for (var table : candidates) {
      var more = live.getOrDefault(table, 0L);
      if (bytes + more > COPIED_BYTES_MAX && !together.isEmpty()) {
        chosen.add(List.copyOf(together));
        together.clear();
        bytes = 0;
      }
      together.add(table);
      bytes += more;
    }
    // Rewriting a single table would gain too little.
    if (together.size() > 1 || bytes == 0 && !together.isEmpty()) {
      chosen.add(together);
    }
    return chosen;
  }

  private void copy(ChunkDatabase db, Path pending, List<Long> tables)
      throws IOException, RocksDBException {
    var readable = new LinkedHashMap<Long, List<PackedTables.Chunk>>();
    var alive = new HashMap<PackedTables.Chunk, Long>();
    for (long table : tables) {
      var found = alive(db, table);
      if (found != null) {
        readable.put(table, found);
        found.forEach(chunk -> alive.put(chunk, table));
      }
    }
    if (!alive.isEmpty()) {
      // After a crash the catalogue may name a table that does not exist, and is dropped below.
      long number = Math.max(PackedTables.nextCompacted(db), Collections.max(tables) + 1);
      rewrite(db, pending, alive, number);
    }
    // Also for deletions: a row that a power cut brings back must find its table.
    db.sync();
    for (var source : readable.entrySet()) {
      long table = source.getKey();
      if (checks.mayDrop(db, blobs, table, source.getValue())) {
        PackedTables.drop(db, table);
        db.catalogue().dropped(table);
      } else {
        kept.add(table);
      }
    }
  }

  /**
   * @param alive the present table of each chunk
   */
  private void rewrite(
      ChunkDatabase db, Path pending, Map<PackedTables.Chunk, Long> alive, long number)
      throws IOException, RocksDBException {
    // Noted first, so that a later compaction finds the table if this one does not get to its end.
    blobs.written(db, number, 0);
    db.sync();
    long weight =
        PackedTables.write(
            db,
            pending,
            number,
            List.copyOf(alive.keySet()),
            blobs.pace(),
            (chunk, into) -> body(db, alive.getOrDefault(chunk, 0L), chunk, into));
    blobs.written(db, number, weight);
    blobs.pace().inSteps(List.copyOf(alive.entrySet()), some -> blobs.exchange(db, some, number));
  }

  private static @Nullable ByteBuffer body(
      ChunkDatabase db, long table, PackedTables.Chunk chunk, ByteBuffer into)
      throws RocksDBException {
    var body = PackedTables.read(db, table, chunk.blob(), chunk.number(), ChunkReading.VERIFIED);
    return body == null ? null : into.clear().put(body).flip();
  }

  /** The chunks in a table that rows refer to; null when one of them cannot be read. */
  private @Nullable List<PackedTables.Chunk> alive(ChunkDatabase db, long table)
      throws RocksDBException {
    var alive = new ArrayList<PackedTables.Chunk>();
    boolean isNews = damaged.remove(table) == null;
    try {
      PackedTables.visit(
          db,
          table,
          chunk -> {
            var row = PackedRows.find(db, chunk.blob());
            if (row != null && row.file(chunk.number()) == table) {
              alive.add(chunk);
            }
          });
      return alive;
    } catch (RocksDBException failed) {
      if (!ChunkStoreException.isDamage(failed)) {
        throw failed;
      }
      if (isNews) {
        LOG.error("table {} is damaged: {}", table, Reason.of(failed));
      }
      return aliveDespiteDamage(db, table);
    }
  }

  /**
   * The keys in a damaged block are unknown. But the catalogue knows the weight of all chunks that
   * rows refer to, so if the readable ones weigh as much, no row refers to that block any more. The
   * weight is read first, because deletions can only lower it meanwhile.
   */
  private @Nullable List<PackedTables.Chunk> aliveDespiteDamage(ChunkDatabase db, long table)
      throws RocksDBException {
    long live = db.catalogue().usage(table).live();
    var weights = new HashMap<PackedTables.Chunk, Long>();
    try {
      for (var file : live == 0 ? List.<Path>of() : PackedTables.filesOf(db, table)) {
        ChunkTable.visitRemains(
            file, (key, _) -> weigh(db, table, ChunkLayout.packedChunk(key), weights));
      }
    } catch (IOException | RocksDBException failed) {
      LOG.debug("cannot read what is left of table {}: {}", table, Reason.of(failed));
    }
    if (weights.values().stream().mapToLong(Long::longValue).sum() == live) {
      return List.copyOf(weights.keySet());
    }
    damaged.put(table, live);
    return null;
  }

  private static void weigh(
      ChunkDatabase db, long table, PackedTables.Chunk chunk, Map<PackedTables.Chunk, Long> weights)
      throws RocksDBException {
    var row = PackedRows.find(db, chunk.blob());
    if (row != null
        && row.file(chunk.number()) == table
        && PackedTables.read(db, table, chunk.blob(), chunk.number(), ChunkReading.VERIFIED)
            != null) {
      weights.put(chunk, (long) TableUsage.weight(row.bytesOf(chunk.number())));
    }
  }
}
