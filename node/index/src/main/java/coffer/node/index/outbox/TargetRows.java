package coffer.node.index.outbox;

import coffer.kms.ring.KeyRing;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.KeyRingCodec;
import coffer.node.index.row.RowKeys;
import coffer.store.event.Target;
import java.util.Optional;
import java.util.function.Function;

/** Where a group finds the rows of targets, which belong to the region's key ring. */
sealed interface TargetRows {
  /**
   * Finds a target; empty if it has no row.
   *
   * @param view of the group that asks
   */
  <T> Optional<T> find(IndexView view, String id, ParsedRows<T> cache, Function<byte[], T> parse);

  /** For the region's group, which has them among its own rows. */
  record Own() implements TargetRows {
    @Override
    public <T> Optional<T> find(
        IndexView view, String id, ParsedRows<T> cache, Function<byte[], T> parse) {
      var key = RowKeys.keyRing(Target.ROWS + id);
      return view.get(key)
          .map(row -> cache.of(id, row, () -> parse.apply(KeyRingCodec.decode(key, row).value())));
    }
  }

  /** For any other group: its node's copy of the key ring, which may be behind. */
  record Copy(KeyRing ring) implements TargetRows {
    @Override
    public <T> Optional<T> find(
        IndexView view, String id, ParsedRows<T> cache, Function<byte[], T> parse) {
      return ring.read(Target.ROWS + id)
          .map(KeyRing.Row::value)
          .map(row -> cache.of(id, row, () -> parse.apply(row)));
    }
  }
}
