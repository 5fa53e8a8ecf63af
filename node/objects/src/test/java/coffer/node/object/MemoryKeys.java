package coffer.node.object;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.DataKey;
import coffer.kms.envelope.DataKeys;
import coffer.kms.envelope.KeyBinding;
import coffer.kms.envelope.SealedKey;
import coffer.policy.Principal;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A fake of {@link coffer.kms.envelope.DataKeys}, which does not encrypt data keys and records the
 * sealed keys that were used.
 */
final class MemoryKeys implements DataKeys {
  final List<SealedKey> seals = new ArrayList<>();
  private final SecureRandom random = new SecureRandom();

  @Override
  public CompletionStage<SealedKey> seal(
      SealedKey.Purpose purpose, String keyArn, Map<String, String> context, Principal caller) {
    var made = new SealedKey(purpose, keyArn, context, new byte[] {1});
    seals.add(made);
    return CompletableFuture.completedFuture(made);
  }

  @Override
  public CompletionStage<IssuedDataKey> issue(
      SealedKey under, KeyBinding binding, Principal caller) {
    var bytes = new byte[DataKey.BYTES];
    random.nextBytes(bytes);
    return CompletableFuture.completedFuture(
        new IssuedDataKey(DataKey.copyOf(bytes), bytes.clone()));
  }

  @Override
  public CompletionStage<byte[]> wrap(
      SealedKey under, DataKey key, KeyBinding binding, Principal caller) {
    return CompletableFuture.completedFuture(key.bytes().clone());
  }

  @Override
  public CompletionStage<DataKey> open(
      SealedKey under, byte[] wrapped, KeyBinding binding, Principal caller) {
    return CompletableFuture.completedFuture(DataKey.copyOf(wrapped));
  }

  @Override
  public List<ChecksumKey> checksumKeys(
      SealedKey under, List<ChecksumKey.Source> sources, Principal caller) {
    return sources.stream().map(MemoryKeys::checksumKey).toList();
  }

  private static ChecksumKey checksumKey(ChecksumKey.Source source) {
    var layers = new DataKey[source.wrapped().length / DataKey.BYTES];
    Arrays.setAll(
        layers,
        at ->
            DataKey.copyOf(
                Arrays.copyOfRange(
                    source.wrapped(), at * DataKey.BYTES, (at + 1) * DataKey.BYTES)));
    return ChecksumKey.of(layers);
  }
}
