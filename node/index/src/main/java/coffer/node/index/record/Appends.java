package coffer.node.index.record;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.WriteCondition;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * The checks of an append, in the order and with the errors of S3. Mountpoint for Amazon S3 relies
 * on both, and tests them against AWS in {@code put_object_single.rs}.
 */
@NullMarked
public final class Appends {
  private Appends() {}

  /**
   * Fails unless the append fits the object, or creates it.
   *
   * @param length of the added data in bytes, if it is known yet
   */
  public static void check(
      Optional<ObjectInfo> present,
      WriteCondition condition,
      long offset,
      OptionalLong length,
      ObjectEncryption encryption) {
    Conditions.checkWrite(condition, present);
    if (present.isEmpty()) {
      if (offset != 0) {
        throw new StoreException(Failure.NO_SUCH_KEY);
      }
      return;
    }
    if (offset != present.get().size()) {
      throw new StoreException(Failure.INVALID_WRITE_OFFSET);
    }
    if (length.equals(OptionalLong.of(0))) {
      // Mountpoint knows this error by the first five words.
      throw new StoreException(
          Failure.INVALID_ARGUMENT,
          "Request body cannot be empty when appending to an existing object.");
    }
    var stored = present.get().encryption();
    if (stored.algorithm() != encryption.algorithm()
        || !stored.kmsKeyArn().equals(encryption.kmsKeyArn())) {
      throw new StoreException(Failure.ENCRYPTION_MISMATCH);
    }
  }
}
