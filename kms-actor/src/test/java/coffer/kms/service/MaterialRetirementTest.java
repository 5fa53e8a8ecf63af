package coffer.kms.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.SealedKey;
import coffer.kms.operation.KmsFixture;
import coffer.policy.Principal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MaterialRetirementTest {
  private final KmsFixture kms = new KmsFixture();
  private final SealedKeys keys = kms.service.sealedKeys();

  private SealedKeys.NewSealedKey seal(String arn, Principal caller) {
    return keys.create(SealedKey.Purpose.OBJECT_KEY, arn, Map.of(), caller)
        .toCompletableFuture()
        .join();
  }

  @Test
  void operatorRenewsManagedAndDisabledKeys() {
    var managed = kms.service.forS3().managed("111111111111").toCompletableFuture().join();
    var disabled = kms.key();
    kms.disable(disabled);
    for (var arn : List.of(managed, disabled)) {
      var old = seal(arn, KeyOperator.PRINCIPAL);
      kms.service.retirement().rotateAndRetire(arn).toCompletableFuture().join();
      assertTrue(keys.states().isRetired(old.sealed()));
      assertFalse(keys.states().isRetired(seal(arn, KeyOperator.PRINCIPAL).sealed()));
      assertArrayEquals(
          old.plaintext(),
          keys.open(old.sealed(), KeyOperator.PRINCIPAL).toCompletableFuture().join());
    }
    assertFalse(keys.states().isEnabled(disabled));
    assertEquals(2, kms.count("Decrypt"));
  }

  @Test
  void principalWithTheOperatorsNameHasNoPrivilege() {
    var sealed = seal(kms.key(), KmsFixture.ROOT).sealed();
    var name = KeyOperator.PRINCIPAL.name();
    var namesake = new Principal(Principal.Type.SERVICE, "", name, name, name, List.of());
    assertEquals(KeyOperator.PRINCIPAL, namesake);
    assertTrue(keys.mayRead(sealed, KeyOperator.PRINCIPAL));
    assertFalse(keys.mayRead(sealed, namesake));
  }
}
