package coffer.node.index.row;

import java.util.List;
import java.util.Optional;

/**
 * Reads the values in the files of a backup or of a damaged index. These may have the form of any
 * release, and after a rotation be under any of the store's root keys.
 *
 * @param bindings of one group, the most likely first; none where rows are not authenticated
 */
public record StoredValues(List<RowBinding> bindings) {
  public StoredValues {
    bindings = List.copyOf(bindings);
  }

  /** With the keys of {@link RowBinding}. */
  public static StoredValues under(List<byte[]> rowKeys) {
    return new StoredValues(rowKeys.stream().map(RowBinding::new).toList());
  }

  /**
   * The value, if one of the keys vouches for it.
   *
   * @param unbound whether a value without a tag is accepted
   */
  public Optional<byte[]> authentic(byte[] key, byte[] stored, boolean unbound) {
    if (bindings.isEmpty()) {
      return readable(key, stored);
    }
    return RowBinding.isBound(stored)
        ? opened(key, stored)
        : Optional.of(stored).filter(_ -> unbound);
  }

  /** The value, authentic or not; empty if it is encrypted and no key opens it. */
  public Optional<byte[]> readable(byte[] key, byte[] stored) {
    return RowBinding.isEncrypted(stored)
        ? opened(key, stored)
        : Optional.of(RowBinding.unchecked(stored));
  }

  private Optional<byte[]> opened(byte[] key, byte[] stored) {
    for (var binding : bindings) {
      try {
        return Optional.of(binding.open(key, stored));
      } catch (CorruptRowException changed) {
        // Or it is under the next key.
      }
    }
    return Optional.empty();
  }
}
