package coffer.node.runtime.rocksdb;

import coffer.node.runtime.DamagedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the intact blocks of a damaged table, in order. RocksDB itself stops at the first bad
 * block, and reads nothing without the table's footer and index. A single flipped bit in a block is
 * corrected. Not safe for use by several threads.
 */
public final class TableScan {
  /** The distance from the footer's copy of the salt to the end of the file. */
  private static final int SALT_FROM_END = 44;

  /** Bounds the time that is spent on a table in which many blocks are bad. */
  private static final int CORRECTIONS_MAX = 16;

  private final DamagedFile file;
  private final int salt;
  private final List<Gap> gaps = new ArrayList<>();
  private final List<TableEntry> rangeDeletions = new ArrayList<>();

  /** The block that follows each position at which the table is damaged. */
  private final Map<Long, TableBlock> afterDamage = new HashMap<>();

  private long end;
  private long position;
  private Iterator<TableEntry> entries = Collections.emptyIterator();

  /**
   * A place at which writes are lost.
   *
   * @param previous the last entry before it, if there is one
   * @param next the first entry after it, if there is one
   */
  public record Gap(Optional<TableEntry> previous, Optional<TableEntry> next) {}

  /** Reads the whole table to find its gaps. Blocks. */
  public TableScan(Path table) throws IOException {
    file = new DamagedFile(table);
    salt = findSalt();
    findGaps(readMetadata());
  }

  public List<Gap> gaps() {
    return gaps;
  }

  public List<TableEntry> rangeDeletions() {
    return rangeDeletions;
  }

  /** The next write, or null after the last. */
  public @Nullable TableEntry next() throws IOException {
    if (!entries.hasNext() && position < end) {
      var block = afterDamage.get(position);
      if (block == null) {
        block =
            TableBlock.at(file, position)
                .filter(this::isIntact)
                .orElseThrow(() -> new IOException("the disk has lost another block: try again"));
      }
      entries = block.entries().iterator();
      position = block.end();
    }
    return entries.hasNext() ? entries.next() : null;
  }

  /** The salt is the first number on which two blocks, or a block and the footer, agree. */
  private int findSalt() throws IOException {
    var footer = ByteBuffer.wrap(file.read(Math.max(0, file.size() - SALT_FROM_END), 4));
    int stated = footer.order(ByteOrder.LITTLE_ENDIAN).getInt();
    var seen = new HashSet<>(Set.of(stated));
    for (var block = find(0, any -> true); block != null; block = find(block.end(), any -> true)) {
      if (!seen.add(block.salt())) {
        return block.salt();
      }
    }
    return stated;
  }

  /** Collects the deletions of ranges, and returns where the data ends, if the table still says. */
  private Optional<Long> readMetadata() throws IOException {
    Optional<Long> dataEnd = Optional.empty();
    for (var block = intactFrom(0); block != null; block = intactFrom(block.end())) {
      for (var entry : block.entries()) {
        dataEnd = dataEnd.or(() -> entry.property("rocksdb.data.size"));
        if (entry.isRangeDeletion()) {
          rangeDeletions.add(entry);
        }
      }
    }
    return dataEnd;
  }

  private void findGaps(Optional<Long> dataEnd) throws IOException {
    long limit = dataEnd.orElse(Long.MAX_VALUE);
    Optional<TableEntry> last = Optional.empty();
    while (end < limit) {
      var block = intactFrom(end);
      long intactAt = block == null ? limit : Math.min(limit, block.start);
      if (intactAt > end && afterDamage.size() < CORRECTIONS_MAX) {
        block = TableBlock.corrected(file, end, intactAt, salt).orElse(block);
      }
      var writes = block == null ? List.<TableEntry>of() : block.entries();
      if (block == null || block.start >= limit || !continues(last, writes)) {
        gaps.add(new Gap(last, Optional.empty()));
        return;
      }
      if (intactAt > end) {
        afterDamage.put(end, block);
      }
      if (block.start > end) {
        gaps.add(new Gap(last, Optional.of(writes.getFirst())));
      }
      last = Optional.of(writes.getLast());
      end = block.end();
    }
  }

  private static boolean continues(Optional<TableEntry> last, List<TableEntry> block) {
    return block.stream().allMatch(TableEntry::isWrite)
        && last.filter(entry -> TableEntry.ORDER.compare(entry, block.getFirst()) >= 0).isEmpty();
  }

  private boolean isIntact(TableBlock block) {
    return block.salt() == salt;
  }

  private @Nullable TableBlock intactFrom(long start) throws IOException {
    return find(start, this::isIntact);
  }

  private @Nullable TableBlock find(long start, Predicate<TableBlock> wanted) throws IOException {
    for (long at = start; at < file.size(); at++) {
      var block = TableBlock.at(file, at).filter(wanted);
      if (block.isPresent()) {
        return block.get();
      }
    }
    return null;
  }
}
