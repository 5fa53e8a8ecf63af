package coffer.node.index.checkpoint;

import coffer.node.index.database.RowGuard;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowKeys;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The keys that authenticate a group's rows on this node. They are the same on all nodes, except
 * while the root key is rotated: then some nodes have one more.
 *
 * @param bindings the present key, then the earlier ones; none where rows are not authenticated
 * @param allBound whether all rows here have a code
 */
public record RowKeyring(List<RowBinding> bindings, BooleanSupplier allBound) {

  /** No row has this key, so that its code is of no use to a forger. */
  private static final byte[] NO_ROW = {RowKeys.META, (byte) 0xff};

  public RowKeyring {
    bindings = List.copyOf(bindings);
  }

  /** A public name for each key, in their order. */
  List<String> names() {
    return bindings.isEmpty()
        ? List.of("00")
        : bindings.stream()
            .map(binding -> HexFormat.of().formatHex(binding.bind(NO_ROW, new byte[0])))
            .toList();
  }

  /**
   * The names under which this node takes files. Release 0.5.0 names the present key by a row in
   * the clear, and so never gets encrypted files, which it could not read.
   */
  List<String> accepted() {
    var inClear = bindings.stream().limit(1).map(key -> key.bindInClear(NO_ROW, new byte[0]));
    return Stream.concat(names().stream(), inClear.map(HexFormat.of()::formatHex)).toList();
  }

  /** The key of that name, if it is an earlier one. */
  Optional<RowBinding> earlier(String name) {
    int found = names().indexOf(name);
    return found > 0 ? Optional.of(bindings.get(found)) : Optional.empty();
  }

  /** A guard that accepts only rows with a code under the present key. */
  RowGuard strictGuard() {
    return bindings.isEmpty() ? RowGuard.none() : RowGuard.of(bindings.getFirst(), true);
  }
}
