package coffer.kms.envelope;

import coffer.policy.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The key service's interface for object storage, implemented by the client of the node's {@code
 * KmsActor}. Stages fail with {@link coffer.kms.key.KmsException}; plaintext keys never leave the
 * process.
 */
public interface DataKeys {

  /**
   * Creates a sealed key by one {@code GenerateDataKey} call to KMS, authorized for {@code caller};
   * {@link SealedKey.Purpose#STORE} needs no KMS call.
   *
   * @param keyArn the KMS key; ignored for {@code STORE}
   */
  CompletionStage<SealedKey> seal(
      SealedKey.Purpose purpose, String keyArn, Map<String, String> context, Principal caller);

  /**
   * Creates a 256-bit data key, wrapped under {@code under}. Calls KMS {@code Decrypt} only if this
   * node has no plaintext of {@code under} cached for {@code caller}. Fails if the KMS key is
   * currently unusable or closed to the caller, even if it is cached.
   */
  CompletionStage<IssuedDataKey> issue(SealedKey under, KeyBinding binding, Principal caller);

  /** Decrypts a data key created by {@link #issue}, under the same rules. */
  CompletionStage<DataKey> open(
      SealedKey under, byte[] wrapped, KeyBinding binding, Principal caller);

  /**
   * As {@link #open}, for several data keys under one sealed key.
   *
   * @param bindings in the order of the keys
   */
  default CompletionStage<List<DataKey>> openAll(
      SealedKey under, List<byte[]> wrapped, List<KeyBinding> bindings, Principal caller) {
    // One after another, since only the first may have to ask KMS.
    var opened = new ArrayList<DataKey>(wrapped.size());
    CompletionStage<?> done = CompletableFuture.completedFuture(null);
    for (int at = 0; at < wrapped.size(); at++) {
      var key = wrapped.get(at);
      var binding = bindings.get(at);
      done = done.thenCompose(_ -> open(under, key, binding, caller)).thenApply(opened::add);
    }
    return done.thenApply(_ -> opened);
  }

  /**
   * Wraps an existing data key under another sealed key, as {@link #issue} does with a new one.
   *
   * @param key stays open until the stage completes
   */
  CompletionStage<byte[]> wrap(SealedKey under, DataKey key, KeyBinding binding, Principal caller);

  /**
   * Derives the keys of checksums. This is no KMS call: it checks no policy or state, and is not
   * audited, so whoever shows a checksum must authorize that. Never blocks.
   *
   * @param caller whose cached key may save work
   * @throws coffer.kms.key.KmsException if the KMS key or its material is missing
   */
  default List<ChecksumKey> checksumKeys(
      SealedKey under, List<ChecksumKey.Source> sources, Principal caller) {
    throw new UnsupportedOperationException("these keys seal no checksums");
  }

  /**
   * Whether no rotation has replaced the material that sealed this key. Whoever keeps a sealed key
   * for new objects asks before each use. Never blocks.
   */
  default boolean isCurrent(SealedKey sealed) {
    return true;
  }

  /**
   * A new data key.
   *
   * @param key the plaintext key; the receiver closes it
   * @param wrapped the encrypted key, for storage
   */
  record IssuedDataKey(DataKey key, byte[] wrapped) {}
}
