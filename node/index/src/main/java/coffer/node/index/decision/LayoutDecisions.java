package coffer.node.index.decision;

import coffer.node.index.call.IndexCall;
import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.StoredLayouts;
import coffer.node.index.row.BasisCodec;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.LayoutCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The decisions about layouts. A change counts only if it was planned from the rows as they are, so
 * a node whose rows are behind cannot undo anything. Pure functions.
 */
public final class LayoutDecisions {
  private LayoutDecisions() {}

  /** The rows as they are stored. */
  public static StoredLayouts stored(IndexView view) {
    var rows = StoredLayouts.NONE;
    var prefix = LayoutCodec.prefix();
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        rows = LayoutCodec.apply(rows, cursor.key(), Optional.of(cursor.value()));
      }
    }
    return rows;
  }

  /** False if the members, the basis or a layout have changed since the caller read them. */
  static Decision<Boolean> store(IndexView view, IndexCall.StoreLayouts call) {
    var members = MemberDecisions.all(view);
    // A standalone node has no member rows.
    if (!members.isEmpty()) {
      var states = members.stream().collect(Collectors.toMap(Member::nodeId, Member::state));
      if (!states.equals(call.members())) {
        return Decision.unchanged(false);
      }
    }
    var basis = view.get(BasisCodec.key()).map(BasisCodec::decode).orElse(LayoutBasis.NONE);
    if (valid(() -> BasisCodec.decode(call.basis())).revision() != basis.revision() + 1) {
      return Decision.unchanged(false);
    }
    var changes = new RowChanges().put(BasisCodec.key(), call.basis());
    for (var layout : call.layouts()) {
      var key = valid(() -> LayoutCodec.key(Scope.parse(layout.scope())));
      if (layout.row().isEmpty()) {
        changes.delete(key);
        continue;
      }
      var row = layout.row().get();
      long version = valid(() -> LayoutCodec.decode(row)).current().version();
      if (version < view.get(key).map(LayoutCodec::version).orElse(1L)) {
        return Decision.unchanged(false);
      }
      changes.put(key, row);
    }
    return new Decision<>(changes, true);
  }

  /** Every replica decodes what is stored, and would take a bad row for damage of its own. */
  private static <T> T valid(Supplier<T> decode) {
    try {
      return decode.get();
    } catch (CorruptRowException | IllegalArgumentException invalid) {
      throw new StoreException(Failure.INVALID_REQUEST, "The layout is not valid.");
    }
  }
}
