package coffer.kms.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.key.KmsException.Code;
import coffer.kms.operation.material.DeleteImportedKeyMaterial;
import coffer.kms.operation.material.ImportKeyMaterial;
import coffer.kms.operation.material.WrappedMaterial;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rotation by origin and spec. */
final class RotationTest {
  private static final String NEW = "NEW_KEY_MATERIAL";

  private final KmsFixture kms = new KmsFixture();

  private String imported(String key, int filler, String type) {
    var material = new byte[32];
    Arrays.fill(material, (byte) filler);
    ImportKeyMaterial.Response answer =
        kms.call(WrappedMaterial.of(kms, key, material).request(key, type));
    return String.valueOf(answer.keyMaterialId());
  }

  private List<ListKeyRotations.Entry> rotations(String key, String include) {
    ListKeyRotations.Response list =
        kms.call(new ListKeyRotations.Request(key, null, null, include));
    return list.rotations();
  }

  @Test
  void importedMaterialRotatesOnDemand() {
    var key = kms.externalKey(null, null);
    var first = imported(key, 1, NEW);
    var blob = kms.encrypt(key, "x", Map.of());
    var refused = kms.refused(Code.KMSInvalidStateException, new RotateKeyOnDemand.Request(key));
    assertEquals(
        "No available key material pending rotation for the key: " + key + ".",
        refused.getMessage());

    var second = imported(key, 2, NEW);
    assertEquals(first, kms.describe(key).currentKeyMaterialId());
    var wrapped = WrappedMaterial.of(kms, key, new byte[32]);
    refused = kms.refused(Code.KMSInvalidStateException, wrapped.request(key, NEW));
    assertTrue(
        String.valueOf(refused.getMessage())
            .endsWith("because another key material (id: " + second + ") is pending rotation."));
    assertEquals(List.of(), rotations(key, "ROTATIONS_ONLY"));
    assertEquals(
        List.of("CURRENT", "PENDING_ROTATION"),
        rotations(key, "ALL_KEY_MATERIAL").stream().map(e -> e.keyMaterialState()).toList());

    RotateKeyOnDemand.Response rotated = kms.call(new RotateKeyOnDemand.Request(key));
    assertEquals(key, rotated.keyId());
    assertEquals(second, kms.describe(key).currentKeyMaterialId());
    assertEquals("x", kms.decrypt(blob, Map.of()));
    var entry = rotations(key, "ROTATIONS_ONLY").getFirst();
    assertEquals("ON_DEMAND IMPORTED", entry.rotationType() + " " + entry.importState());

    kms.call(new DeleteImportedKeyMaterial.Request(key, first));
    assertEquals("PendingImport", kms.describe(key).keyState());
    imported(key, 1, "EXISTING_KEY_MATERIAL");
    assertEquals("Enabled", kms.describe(key).keyState());
    kms.refused(
        Code.IncorrectKeyMaterialException,
        WrappedMaterial.of(kms, key, filled(1)).request(key, NEW));
  }

  private static byte[] filled(int filler) {
    var material = new byte[32];
    Arrays.fill(material, (byte) filler);
    return material;
  }

  @Test
  void materialForTheNextRotationCanBeReplaced() {
    var key = kms.externalKey(null, null);
    imported(key, 1, NEW);
    var next = imported(key, 2, NEW);
    kms.call(new DeleteImportedKeyMaterial.Request(key, next));
    assertEquals("Enabled", kms.describe(key).keyState());
    imported(key, 3, NEW);
    kms.rotate(key);
    kms.refused(Code.NotFoundException, new DeleteImportedKeyMaterial.Request(key, next));
  }

  @Test
  void rotationThatOnlySeemsEnabledIsEnabled() {
    var key = kms.key();
    kms.call(new EnableKeyRotation.Request(key, null));
    kms.ring.beforeNextWrite(() -> kms.call(new DisableKeyRotation.Request(key)));
    kms.call(new EnableKeyRotation.Request(key, null));
    kms.ring.catchUp();
    GetKeyRotationStatus.Response status = kms.call(new GetKeyRotationStatus.Request(key));
    assertTrue(status.keyRotationEnabled());
  }

  @Test
  void materialThatOnlySeemsAbsentIsDeleted() {
    var key = kms.externalKey(null, null);
    kms.ring.beforeNextWrite(() -> imported(key, 1, NEW));
    kms.call(new DeleteImportedKeyMaterial.Request(key, null));
    kms.ring.catchUp();
    assertEquals("PendingImport", kms.describe(key).keyState());
  }

  @Test
  void statusIsKnownForAllKeys() {
    for (var key :
        List.of(
            kms.key(null, null, null),
            kms.key("HMAC_256", "GENERATE_VERIFY_MAC", null),
            kms.externalKey(null, null))) {
      GetKeyRotationStatus.Response status = kms.call(new GetKeyRotationStatus.Request(key));
      assertFalse(status.keyRotationEnabled());
      assertNull(status.rotationPeriodInDays());
    }
  }

  @Test
  void automaticRotationNeedsGeneratedSymmetricKeys() {
    var external = kms.externalKey(null, null);
    for (var key : List.of(external, kms.key("HMAC_256", "GENERATE_VERIFY_MAC", null))) {
      kms.refused(Code.UnsupportedOperationException, new EnableKeyRotation.Request(key, null));
      kms.refused(Code.UnsupportedOperationException, new DisableKeyRotation.Request(key));
    }
    var refused =
        kms.refused(
            Code.UnsupportedOperationException, new EnableKeyRotation.Request(external, null));
    assertEquals(
        external + " origin is EXTERNAL which is not valid for this operation.",
        refused.getMessage());
  }

  @Test
  void rotationsOnDemandAreLimited() {
    var key = kms.key();
    for (int i = 0; i < 25; i++) {
      kms.rotate(key);
    }
    kms.refused(Code.LimitExceededException, new RotateKeyOnDemand.Request(key));
    assertEquals(25, rotations(key, "ROTATIONS_ONLY").size());
    assertEquals(26, rotations(key, "ALL_KEY_MATERIAL").size());
  }

  @Test
  void keyThatCannotRotateListsNoRotations() {
    var key = kms.key("HMAC_256", "GENERATE_VERIFY_MAC", null);
    assertEquals(List.of(), rotations(key, "ROTATIONS_ONLY"));
    kms.refused(
        Code.UnsupportedOperationException,
        new ListKeyRotations.Request(key, null, null, "ALL_KEY_MATERIAL"));
  }
}
