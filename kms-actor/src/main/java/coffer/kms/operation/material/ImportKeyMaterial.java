package coffer.kms.operation.material;

import coffer.kms.key.CalculationThreads;
import coffer.kms.key.Constraints;
import coffer.kms.key.KeyDestruction;
import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.key.KmsParameters;
import coffer.kms.material.ImportToken;
import coffer.kms.material.ImportedKeys;
import coffer.kms.material.ImportedSecret;
import coffer.kms.material.MaterialIdentity;
import coffer.kms.operation.AuditParameters;
import coffer.kms.operation.KmsOperation;
import coffer.kms.operation.KmsRequest;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.Stored;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The ImportKeyMaterial operation: gives a key of the origin {@code EXTERNAL} its key material,
 * gives it back material that was deleted or has expired, or provides material for the next
 * rotation.
 */
public final class ImportKeyMaterial
    implements KmsOperation<ImportKeyMaterial.Request, ImportKeyMaterial.Response> {
  private static final String NEW = "NEW_KEY_MATERIAL";
  private static final List<String> TYPES = List.of(NEW, "EXISTING_KEY_MATERIAL");

  private final KmsEnvironment kms;

  public ImportKeyMaterial(KmsEnvironment kms) {
    this.kms = kms;
  }

  /**
   * @param validTo seconds since 1970
   */
  public record Request(
      @Nullable String keyId,
      byte @Nullable [] importToken,
      byte @Nullable [] encryptedKeyMaterial,
      @Nullable Double validTo,
      @Nullable String expirationModel,
      @Nullable String importType,
      @Nullable String keyMaterialDescription,
      @Nullable String keyMaterialId)
      implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters()
          .with("keyId", keyId)
          .with("validTo", validTo)
          .with("expirationModel", expirationModel)
          .with("importType", importType)
          .with("keyMaterialDescription", keyMaterialDescription)
          .with("keyMaterialId", keyMaterialId)
          .map();
    }
  }

  /**
   * The response.
   *
   * @param keyMaterialId null for keys that cannot be rotated
   */
  public record Response(String keyId, @Nullable String keyMaterialId) {}

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<Response> perform(Request request, KmsCallContext call) {
    var keyId = Constraints.keyId(request.keyId(), "keyId");
    var token =
        Constraints.bytes(request.importToken(), "importToken", Constraints.CIPHERTEXT_BYTES_MAX);
    var wrapped =
        Constraints.bytes(
            request.encryptedKeyMaterial(),
            "encryptedKeyMaterial",
            Constraints.CIPHERTEXT_BYTES_MAX);
    var expiration = Expiration.of(request.expirationModel(), request.validTo());
    var type = Constraints.oneOf(request.importType(), "", "importType", TYPES);
    var description = MaterialParameters.description(request.keyMaterialDescription());
    var expected = MaterialParameters.id(request.keyMaterialId());
    var key = authorized(keyId, expiration, call).value();
    expiration.requireValid(kms.clock());
    if (key.spec() != KeySpec.SYMMETRIC_DEFAULT
        && (!type.isEmpty() || description != null || expected != null)) {
      throw new KmsException(
          Code.UnsupportedOperationException,
          "ImportType, KeyMaterialDescription and KeyMaterialId are valid for symmetric encryption"
              + " keys only.");
    }
    if (type.equals(NEW) && expected != null) {
      throw new KmsException(
          Code.ValidationException,
          "You cannot specify a KeyMaterialId when the ImportType is NEW_KEY_MATERIAL.");
    }
    return unwrapping(key, token, wrapped)
        .thenCompose(
            material -> {
              if (expected != null && !expected.equals(material.id())) {
                throw new KmsException(
                    Code.IncorrectKeyMaterialException,
                    "The key material is not the one with the ID " + expected + ".");
              }
              var added =
                  new ImportedKeys.Import(
                      material.id(),
                      material.sealed(),
                      type.isEmpty() ? null : type.equals(NEW),
                      description,
                      expiration.validToMillis());
              return requireNoHold(key, added)
                  .thenCompose(
                      _ ->
                          kms.transaction()
                              .runWithinQuota(
                                  () -> {
                                    var now = authorized(keyId, expiration, call);
                                    var changed =
                                        ImportedKeys.withMaterial(
                                            now.value(), added, kms.clock().millis());
                                    return KeyRingTransaction.Change.of(
                                        kms.table().change(now, changed),
                                        new Response(
                                            key.arn(),
                                            MaterialParameters.shownId(key, material.id())));
                                  }));
            });
  }

  /** Material that is there for good gets no expiration while its key is held. */
  private CompletionStage<Void> requireNoHold(KeyRecord key, ImportedKeys.Import added) {
    boolean beginsToExpire =
        added.validToMillis() != null
            && key.material(added.id())
                .filter(known -> known.present() && known.validTo().isEmpty())
                .isPresent();
    return beginsToExpire
        ? new KeyDestruction(kms).requireNoHold(key)
        : CompletableFuture.completedStage(null);
  }

  private Stored<KeyRecord> authorized(String keyId, Expiration expiration, KmsCallContext call) {
    var key = kms.keys().findById(keyId, call);
    var parameters = new HashMap<String, String>();
    parameters.put(KmsParameters.EXPIRATION_MODEL, expiration.model());
    if (expiration.validToMillis() != null) {
      parameters.put(KmsParameters.VALID_TO, String.valueOf(expiration.validToMillis() / 1000));
    }
    kms.access()
        .require("kms:ImportKeyMaterial", key.value(), call, KmsParameters.ofOthers(parameters));
    ImportedKeys.requireExternal(key.value());
    KeyStateRules.requireNotPendingDeletion(key.value());
    return key;
  }

  /** Even a symmetric key is wrapped with an RSA key, and costs as much as a signature. */
  private CompletionStage<Unwrapped> unwrapping(KeyRecord key, byte[] token, byte[] wrapped) {
    Supplier<Unwrapped> calculation = () -> unwrapped(key, token, wrapped);
    return key.spec().isAsymmetric()
        ? CalculationThreads.newKey(key.spec(), calculation)
        : CalculationThreads.run(calculation);
  }

  private record Unwrapped(String id, byte[] sealed) {}

  private Unwrapped unwrapped(KeyRecord key, byte[] sealedToken, byte[] wrapped) {
    var token = ImportToken.open(sealedToken, key.arn(), kms.sealer());
    byte[] material = {};
    byte[] secret = {};
    try {
      if (token.validToMillis() <= kms.clock().millis()) {
        throw new KmsException(
            Code.ExpiredImportTokenException,
            "The import token has expired. Get a new one with GetParametersForImport.");
      }
      material = token.algorithm().unwrap(token.privateKey(), wrapped);
      secret = ImportedSecret.of(key.spec(), material);
      var id = MaterialIdentity.of(key, secret, kms.sealer());
      return new Unwrapped(id, kms.sealer().seal(secret, key.arn(), id));
    } catch (GeneralSecurityException e) {
      // Without the cause, which would tell wrong padding from other damage.
      throw new KmsException(
          Code.InvalidCiphertextException,
          "The key material cannot be decrypted. Encrypt it with the public key and the wrapping"
              + " algorithm of the import token.");
    } finally {
      Arrays.fill(token.privateKey(), (byte) 0);
      Arrays.fill(material, (byte) 0);
      Arrays.fill(secret, (byte) 0);
    }
  }
}
