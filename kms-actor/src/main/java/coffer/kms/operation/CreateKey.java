package coffer.kms.operation;

import coffer.kms.key.CalculationThreads;
import coffer.kms.key.Constraints;
import coffer.kms.key.DefaultKeyPolicy;
import coffer.kms.key.KeyIds;
import coffer.kms.key.KeyMetadata;
import coffer.kms.key.KeyPolicyRules;
import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.key.KmsParameters;
import coffer.kms.key.KmsRequestContext;
import coffer.kms.key.Tag;
import coffer.kms.key.TagRules;
import coffer.kms.material.MaterialIdentity;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyUsage;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The CreateKey operation: creates a key with a key policy, and with new key material unless it is
 * to be imported.
 */
public final class CreateKey implements KmsOperation<CreateKey.Request, CreateKey.Response> {
  /** Maximum number of keys per account, including those pending deletion. */
  private static final int KEYS_MAX = 10_000;

  private static final List<String> ORIGINS =
      List.of("AWS_KMS", "EXTERNAL", "AWS_CLOUDHSM", "EXTERNAL_KEY_STORE");

  /** The origins of keys outside of custom key stores. */
  private static final List<String> KEPT_ORIGINS = List.of("AWS_KMS", "EXTERNAL");

  private final KmsEnvironment kms;

  public CreateKey(KmsEnvironment kms) {
    this.kms = kms;
  }

  record Request(
      @Nullable String policy,
      @Nullable String description,
      @Nullable String keyUsage,
      @Nullable String customerMasterKeySpec,
      @Nullable String keySpec,
      @Nullable String origin,
      @Nullable Boolean bypassPolicyLockoutSafetyCheck,
      @Nullable List<Tag> tags,
      @Nullable Boolean multiRegion,
      @Nullable String customKeyStoreId,
      @Nullable String xksKeyId)
      implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters()
          .with("description", description)
          .with("keyUsage", keyUsage)
          .with("keySpec", keySpec)
          .with("customerMasterKeySpec", customerMasterKeySpec)
          .with("origin", origin)
          .with("multiRegion", multiRegion)
          .with("customKeyStoreId", customKeyStoreId)
          .with("bypassPolicyLockoutSafetyCheck", bypassPolicyLockoutSafetyCheck)
          .with("policy", policy)
          .with("tags", tags)
          .map();
    }
  }

  /** The response. */
  record Response(KeyMetadata keyMetadata) {}

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<Response> perform(Request request, KmsCallContext call) {
    var account = call.account();
    boolean bypass = Boolean.TRUE.equals(request.bypassPolicyLockoutSafetyCheck());
    boolean multiRegion = Boolean.TRUE.equals(request.multiRegion());
    var origin = Constraints.oneOf(request.origin(), "AWS_KMS", "origin", ORIGINS);
    var spec = spec(request);
    var usage = usage(request, spec);
    var tags = TagRules.merged(Map.of(), request.tags());
    var subject =
        new KmsRequestContext.Subject(
            account, spec, usage, origin, multiRegion, tags, Optional.empty());
    kms.access()
        .requireCreation(
            subject, call, KmsParameters.ofTags(tags).with(KmsParameters.BYPASS, bypass));
    refuseKeyStores(request, origin);
    var keyId = multiRegion ? KeyIds.multiRegion(kms.random()) : KeyIds.random(kms.random());
    var arn = kms.arns().key(account, keyId);
    var policy =
        request.policy() == null
            ? DefaultKeyPolicy.ofCustomerKey(account)
            : kms.boundPolicy(request.policy());
    if (request.policy() != null) {
      KeyPolicyRules.check(policy, arn, subject, bypass, kms.access(), call);
    }
    var description =
        Constraints.atMost(request.description(), "description", Constraints.DESCRIPTION_CHARS_MAX);
    requireBelowLimit(account);
    call.resolvedKey(arn);
    var external =
        origin.equals("EXTERNAL") ? MaterialIdentity.create(arn, kms.sealer(), kms.random()) : null;
    var withoutMaterial =
        new KeyRecord(
            account,
            keyId,
            arn,
            false,
            KeyState.PENDING_IMPORT,
            spec,
            usage,
            description,
            kms.clock().millis(),
            null,
            0,
            policy,
            KeyRecord.Rotation.OFF,
            List.of(),
            tags,
            external);
    if (external != null) {
      return create(withoutMaterial);
    }
    return CalculationThreads.newKey(
            spec, () -> kms.materials().generate(spec, arn, KeyMaterial.Origin.FIRST))
        .thenCompose(
            material -> create(withoutMaterial.rotatedTo(material).withState(KeyState.ENABLED)));
  }

  private CompletionStage<Response> create(KeyRecord key) {
    return kms.transaction()
        .runWithinQuota(
            () ->
                KeyRingTransaction.Change.of(
                    kms.table().creation(key), new Response(KeyMetadata.of(key))));
  }

  private void requireBelowLimit(String account) {
    if (kms.table().keyCount(account) >= KEYS_MAX) {
      throw new KmsException(
          Code.LimitExceededException, "The account has " + KEYS_MAX + " keys already.");
    }
  }

  private static void refuseKeyStores(Request request, String origin) {
    if (request.customKeyStoreId() != null) {
      throw CustomKeyStores.notFound(request.customKeyStoreId());
    }
    if (request.xksKeyId() != null || !KEPT_ORIGINS.contains(origin)) {
      throw CustomKeyStores.unsupported();
    }
  }

  private static KeySpec spec(Request request) {
    if (request.keySpec() != null
        && request.customerMasterKeySpec() != null
        && !request.keySpec().equals(request.customerMasterKeySpec())) {
      throw new KmsException(
          Code.ValidationException,
          "You cannot specify KeySpec and CustomerMasterKeySpec in the same request."
              + " CustomerMasterKeySpec is deprecated.");
    }
    var given = request.keySpec() != null ? request.keySpec() : request.customerMasterKeySpec();
    var names = Arrays.stream(KeySpec.values()).map(KeySpec::name).toList();
    return KeySpec.valueOf(Constraints.oneOf(given, "SYMMETRIC_DEFAULT", "keySpec", names));
  }

  private static KeyUsage usage(Request request, KeySpec spec) {
    if (request.keyUsage() == null && spec != KeySpec.SYMMETRIC_DEFAULT) {
      throw new KmsException(
          Code.ValidationException,
          "You must specify a KeyUsage value for all KMS keys except for symmetric encryption"
              + " keys.");
    }
    var names = Arrays.stream(KeyUsage.values()).map(KeyUsage::name).toList();
    var usage =
        KeyUsage.valueOf(
            Constraints.oneOf(request.keyUsage(), "ENCRYPT_DECRYPT", "keyUsage", names));
    if (!spec.usages().contains(usage)) {
      throw new KmsException(
          Code.ValidationException,
          "KeyUsage " + usage + " is not compatible with KeySpec " + spec);
    }
    return usage;
  }
}
