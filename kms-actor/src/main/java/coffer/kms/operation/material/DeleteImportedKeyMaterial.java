package coffer.kms.operation.material;

import coffer.kms.key.Constraints;
import coffer.kms.key.KeyDestruction;
import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.material.ImportedKeys;
import coffer.kms.operation.AuditParameters;
import coffer.kms.operation.KmsOperation;
import coffer.kms.operation.KmsRequest;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.Stored;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The DeleteImportedKeyMaterial operation: makes a key unusable until the same material is imported
 * again, or removes material that was imported for the next rotation.
 */
public final class DeleteImportedKeyMaterial
    implements KmsOperation<DeleteImportedKeyMaterial.Request, DeleteImportedKeyMaterial.Response> {
  private final KmsEnvironment kms;

  public DeleteImportedKeyMaterial(KmsEnvironment kms) {
    this.kms = kms;
  }

  public record Request(@Nullable String keyId, @Nullable String keyMaterialId)
      implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters().with("keyId", keyId).with("keyMaterialId", keyMaterialId).map();
    }
  }

  /**
   * The response.
   *
   * @param keyMaterialId null if the key has no material, or cannot be rotated
   */
  public record Response(String keyId, @Nullable String keyMaterialId) {}

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<Response> perform(Request request, KmsCallContext call) {
    var keyId = Constraints.keyId(request.keyId(), "keyId");
    var given = MaterialParameters.id(request.keyMaterialId());

    return new KeyDestruction(kms)
        .run(
            () -> authorized(keyId, given, call),
            key -> isInUse(key, given),
            key -> deletion(key, given));
  }

  private Stored<KeyRecord> authorized(String keyId, @Nullable String given, KmsCallContext call) {
    var stored = kms.keys().findById(keyId, call);
    var key = stored.value();
    kms.access().require("kms:DeleteImportedKeyMaterial", key, call);
    ImportedKeys.requireExternal(key);
    if (given != null && ImportedKeys.known(key, given).isEmpty()) {
      throw new KmsException(
          Code.NotFoundException,
          "Key material " + given + " is not associated with " + key.arn() + ".");
    }
    return stored;
  }

  /** Material that waits for the next rotation has encrypted nothing. */
  private static boolean isInUse(KeyRecord key, @Nullable String given) {
    return !key.materials().isEmpty()
        && key.material(given == null ? key.current().id() : given)
            .filter(KeyMaterial::present)
            .isPresent();
  }

  private KeyRingTransaction.Change<Response> deletion(
      Stored<KeyRecord> stored, @Nullable String given) {
    var key = stored.value();
    if (given == null && key.materials().isEmpty()) {
      // The write fails if another node has imported material meanwhile.
      return KeyRingTransaction.Change.of(
          kms.table().change(stored, key), new Response(key.arn(), null));
    }
    var id = given == null ? key.current().id() : given;
    return KeyRingTransaction.Change.of(
        kms.table().change(stored, ImportedKeys.withoutMaterial(key, id)),
        new Response(key.arn(), MaterialParameters.shownId(key, id)));
  }
}
