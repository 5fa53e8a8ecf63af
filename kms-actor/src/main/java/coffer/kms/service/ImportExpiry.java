package coffer.kms.service;

import coffer.kms.key.KmsEnvironment;
import coffer.kms.material.ImportedKeys;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The scheduled deletion of imported key material that has expired. Any node may run it at any
 * time.
 */
public final class ImportExpiry {
  private final KmsEnvironment kms;

  ImportExpiry(KmsEnvironment kms) {
    this.kms = kms;
  }

  /**
   * Deletes all material that has expired at {@code now}. Its keys are unusable until it is
   * imported again. The material of a key that is held stays until the hold ends.
   *
   * @return the number of changed keys
   */
  public CompletionStage<Integer> deleteDue(Instant now) {
    return KeyDeadlines.destroyEach(
        kms,
        now,
        key -> ImportedKeys.withoutExpired(key, now) != key,
        key ->
            key.materials().stream()
                .anyMatch(
                    material -> material.validTo().filter(end -> !end.isAfter(now)).isPresent()),
        key -> List.of(kms.table().change(key, ImportedKeys.withoutExpired(key.value(), now))));
  }
}
