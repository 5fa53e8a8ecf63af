package coffer.kms.operation.material;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.key.KeyHolds;
import coffer.kms.key.KeyHolds.Hold;
import coffer.kms.key.KmsException.Code;
import coffer.kms.operation.KmsFixture;
import coffer.kms.operation.KmsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** No way of destroying a key works while a version in compliance mode needs it. */
final class HeldKeysTest {
  private static final byte[] MATERIAL = new byte[32];
  private static final KeyHolds UNKNOWN =
      _ -> CompletableFuture.failedStage(new IllegalStateException("no leader"));

  private final KmsFixture kms = new KmsFixture();
  private final Instant soon = kms.clock.instant().plus(Duration.ofDays(8));
  private final String key = kms.externalKey(null, null);
  private final KeyHolds held =
      arns ->
          CompletableFuture.completedStage(
              Optional.of(new Hold(key, Instant.MAX)).filter(_ -> arns.contains(key)));

  private KmsRequest lastingImport() {
    return WrappedMaterial.of(kms, key, MATERIAL).request(key, null);
  }

  private KmsRequest expiringImport() {
    return WrappedMaterial.of(kms, key, MATERIAL).expiring(key, (double) soon.getEpochSecond());
  }

  private KmsRequest deletionOfMaterial() {
    return new DeleteImportedKeyMaterial.Request(key, null);
  }

  private int deleted() {
    return kms.service.deadlines().deleteDue(soon).toCompletableFuture().join();
  }

  private int expired() {
    return kms.service.importExpiry().deleteDue(soon).toCompletableFuture().join();
  }

  @Test
  void callsAreRefusedWhileTheKeyIsHeldOrMayBe() {
    kms.call(lastingImport());
    var blob = kms.encrypt(key, "x", Map.of());
    for (var call : List.of(KmsFixture.deletion(key), deletionOfMaterial(), expiringImport())) {
      kms.holds = held;
      var refusal = kms.refused(Code.KMSInvalidStateException, call);
      assertTrue(String.valueOf(refusal.getMessage()).contains("compliance mode"));
      kms.holds = UNKNOWN;
      kms.refused(Code.DependencyTimeoutException, call);
    }
    assertEquals("x", kms.decrypt(blob, Map.of()));
    assertEquals(0, expired());
  }

  @Test
  void strangerLearnsNothingOfAHold() {
    kms.call(lastingImport());
    kms.holds = held;
    for (var call : List.of(KmsFixture.deletion(key), deletionOfMaterial())) {
      kms.refused(Code.AccessDeniedException, KmsFixture.user("eve"), call);
    }
  }

  @Test
  void versionThatIsWrittenDuringTheFirstSearchIsFoundByTheSecond() {
    kms.call(lastingImport());
    var states = new ArrayList<String>();
    kms.holds =
        arns -> {
          states.add(kms.describe(key).keyState());
          return (states.size() == 1 ? KeyHolds.NONE : held).find(arns);
        };
    kms.refused(Code.KMSInvalidStateException, deletionOfMaterial());
    assertEquals(List.of("Enabled", "Disabled"), states);
    assertEquals("Enabled", kms.describe(key).keyState());
  }

  @Test
  void searchDoesNotCountIfTheKeyWasEnabledMeanwhile() {
    kms.call(lastingImport());
    kms.disable(key);
    kms.holds =
        arns -> {
          kms.enable(key);
          return KeyHolds.NONE.find(arns);
        };
    kms.refused(Code.DependencyTimeoutException, deletionOfMaterial());
    assertEquals("Enabled", kms.describe(key).keyState());
  }

  @Test
  void scheduledDeletionWaitsForTheEndOfAHold() {
    kms.call(lastingImport());
    kms.scheduleDeletion(key);
    kms.scheduleDeletion(kms.key());
    kms.holds = UNKNOWN;
    assertThrows(CompletionException.class, this::deleted);
    kms.holds = held;
    assertEquals(1, deleted());
    assertEquals("PendingDeletion", kms.describe(key).keyState());
    kms.holds = KeyHolds.NONE;
    assertEquals(1, deleted());
  }

  @Test
  void expiryWaitsForTheEndOfAHold() {
    kms.call(expiringImport());
    kms.holds = held;
    kms.call(expiringImport());
    assertEquals(0, expired());
    assertEquals("Enabled", kms.describe(key).keyState());
    kms.holds = KeyHolds.NONE;
    assertEquals(1, expired());
    assertEquals("PendingImport", kms.describe(key).keyState());
  }
}
