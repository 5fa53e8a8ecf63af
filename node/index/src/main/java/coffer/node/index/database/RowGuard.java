package coffer.node.index.database;

import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowName;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The encryption of a group's values on disk ({@link RowBinding}): encrypts them on writes, and
 * decrypts and verifies them on reads. Values of release 0.1.0 have no code, and are accepted until
 * {@link #refuseUnbound}. Safe for use by several threads.
 */
public final class RowGuard {
  private final @Nullable RowBinding binding;
  private volatile Consumer<RowName> listener = row -> {};
  private volatile boolean refusing;

  private final Reading lenient = (key, stored) -> open(key, stored, false);
  private final Reading strict = (key, stored) -> open(key, stored, true);

  /** A decoder of stored values. */
  @FunctionalInterface
  interface Reading {
    /** Returns the value stored under a key; fails with {@link ForgedRowException}. */
    byte[] value(byte[] key, byte[] stored);
  }

  private RowGuard(@Nullable RowBinding binding, boolean refusing) {
    this.binding = binding;
    this.refusing = refusing;
  }

  /** A guard without a root key: writes values without codes and does not verify any. */
  public static RowGuard none() {
    return new RowGuard(null, false);
  }

  /**
   * A guard with the key of one group.
   *
   * @param refusing whether values without a code are refused from the start
   */
  public static RowGuard of(RowBinding binding, boolean refusing) {
    return new RowGuard(binding, refusing);
  }

  /** Registers a listener for refused values; it must not block. */
  public void onRefused(Consumer<RowName> refusals) {
    listener = refusals;
  }

  /** Refuses values without a code from now on; call when none is left. */
  void refuseUnbound() {
    refusing = true;
  }

  /** Whether it has a key. */
  boolean encrypts() {
    return binding != null;
  }

  /** Whether values without a code may remain. */
  boolean binds() {
    return binding != null && !refusing;
  }

  /** Whether there is a stored value, in the form that {@link #toDisk} gives. */
  boolean wrote(byte @Nullable [] stored) {
    return stored != null && (binding == null || RowBinding.isBound(stored));
  }

  /** Encodes a value for the disk. */
  byte[] toDisk(byte[] key, byte[] value) {
    var known = binding;
    return known == null ? value : known.bind(key, value);
  }

  /**
   * The decoder for a snapshot that is taken after this call: it refuses values without a code if
   * none remained at the time of the call.
   */
  Reading reading() {
    return refusing ? strict : lenient;
  }

  private byte[] open(byte[] key, byte[] stored, boolean boundOnly) {
    var known = binding;
    if (known == null) {
      return RowBinding.unchecked(stored);
    }
    try {
      if (RowBinding.isBound(stored)) {
        return known.open(key, stored);
      }
      if (boundOnly) {
        throw ForgedRowException.unbound(key);
      }
      return stored;
    } catch (ForgedRowException forged) {
      listener.accept(RowName.of(key));
      throw forged;
    }
  }

  /** A value for a count, which must go on past a forged row: that has no bytes here. */
  byte[] forCounting(byte[] key, byte[] stored) {
    var known = binding;
    try {
      return known != null && RowBinding.isEncrypted(stored)
          ? known.open(key, stored)
          : RowBinding.unchecked(stored);
    } catch (CorruptRowException forged) {
      return new byte[0];
    }
  }

  /** As {@link Reading#value}, for a row that may be missing. */
  Optional<byte[]> value(byte[] key, byte @Nullable [] stored) {
    return stored == null ? Optional.empty() : Optional.of(reading().value(key, stored));
  }
}
