package coffer.store.object;

import coffer.kms.envelope.SealedKey;
import coffer.store.encryption.ObjectEncryption;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * How the data of an object version or upload is encrypted anew. Its functions may block.
 *
 * @param target gives the new encryption for the present one, or throws to refuse the change. It is
 *     asked again if a client has changed the object meanwhile
 * @param outdated whether the streams under a sealed key must be replaced. Those under another KMS
 *     key than the target's always are
 * @param requester must be allowed to decrypt with the present key, and to generate data keys with
 *     the new one
 */
public record ReencryptionPlan(
    UnaryOperator<ObjectEncryption> target,
    Predicate<SealedKey> outdated,
    Requester requester,
    Pacer pacer) {
  /** Limits the speed at which data is read. */
  @FunctionalInterface
  public interface Pacer {
    Pacer NONE = (_, read) -> read.get();

    /** Opens a stream of so many bytes. The stream before it has ended. */
    CompletionStage<Plaintext> open(long length, Supplier<CompletionStage<Plaintext>> read);
  }
}
