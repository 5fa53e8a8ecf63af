package coffer.node.index.group;

import coffer.node.index.row.BucketOutlines;
import coffer.node.index.row.BucketStamp;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowCursor;
import coffer.node.index.row.RowKeys;
import java.util.Arrays;
import java.util.Map.Entry;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An overlay of decided but unapplied changes over the applied rows, so that the next request of a
 * batch sees the changes of earlier ones. For one thread.
 */
final class BatchOverlay {
  private final TreeMap<byte[], Optional<byte[]>> rows = new TreeMap<>(Arrays::compareUnsigned);

  void add(RowChanges changes) {
    rows.putAll(changes.rows());
  }

  IndexView over(IndexView applied) {
    return new IndexView() {
      @Override
      public Optional<byte[]> get(byte[] key) {
        var pending = rows.get(key);
        return pending == null ? applied.get(key) : pending;
      }

      @Override
      public Optional<BucketStamp> stamp(String bucket) {
        var pending = rows.get(RowKeys.bucket(bucket));
        return pending == null ? applied.stamp(bucket) : pending.map(BucketStamp::of);
      }

      @Override
      public RowCursor cursorUpTo(byte[] end) {
        return new Merged(applied.cursorUpTo(end), rows.headMap(end, false));
      }

      @Override
      public Optional<BucketOutlines> outlines() {
        return applied.outlines();
      }
    };
  }

  /** A merge of both in key order, where a pending row precedes the applied one of the same key. */
  private static final class Merged implements RowCursor {
    private final RowCursor below;
    private final NavigableMap<byte[], Optional<byte[]>> rows;
    private @Nullable Entry<byte[], Optional<byte[]>> above;

    Merged(RowCursor below, NavigableMap<byte[], Optional<byte[]>> rows) {
      this.rows = rows;
      this.below = below;
    }

    @Override
    public void seek(byte[] key) {
      below.seek(key);
      above = rows.ceilingEntry(key);
      skipDeleted();
    }

    private boolean onPending() {
      var pending = above;
      return pending != null
          && (!below.valid() || Arrays.compareUnsigned(pending.getKey(), below.key()) <= 0);
    }

    private void skipDeleted() {
      var pending = above;
      while (pending != null && onPending() && pending.getValue().isEmpty()) {
        step();
        pending = above;
      }
    }

    private void step() {
      var pending = above;
      if (pending != null && onPending()) {
        if (below.valid() && Arrays.equals(pending.getKey(), below.key())) {
          below.next();
        }
        above = rows.higherEntry(pending.getKey());
      } else {
        below.next();
      }
    }

    @Override
    public boolean valid() {
      return above != null || below.valid();
    }

    @Override
    public byte[] key() {
      var pending = above;
      return pending != null && onPending() ? pending.getKey() : below.key();
    }

    @Override
    public byte[] value() {
      var pending = above;
      return pending != null && onPending() ? pending.getValue().orElseThrow() : below.value();
    }

    @Override
    public void next() {
      step();
      skipDeleted();
    }

    @Override
    public void close() {
      below.close();
    }
  }
}
