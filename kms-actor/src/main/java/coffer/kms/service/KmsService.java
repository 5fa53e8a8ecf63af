package coffer.kms.service;

import coffer.kms.key.KeyPolicyRules;
import coffer.kms.key.KeyUses;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsCallListener;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.MaterialSealer;
import coffer.kms.operation.CancelKeyDeletion;
import coffer.kms.operation.CreateAlias;
import coffer.kms.operation.CreateKey;
import coffer.kms.operation.Decrypt;
import coffer.kms.operation.DeleteAlias;
import coffer.kms.operation.DescribeKey;
import coffer.kms.operation.DisableKey;
import coffer.kms.operation.DisableKeyRotation;
import coffer.kms.operation.EnableKey;
import coffer.kms.operation.EnableKeyRotation;
import coffer.kms.operation.Encrypt;
import coffer.kms.operation.GenerateDataKey;
import coffer.kms.operation.GenerateDataKeyWithoutPlaintext;
import coffer.kms.operation.GenerateRandom;
import coffer.kms.operation.GetKeyLastUsage;
import coffer.kms.operation.GetKeyPolicy;
import coffer.kms.operation.GetKeyRotationStatus;
import coffer.kms.operation.KmsOperation;
import coffer.kms.operation.KmsRequest;
import coffer.kms.operation.ListAliases;
import coffer.kms.operation.ListKeyPolicies;
import coffer.kms.operation.ListKeyRotations;
import coffer.kms.operation.ListKeys;
import coffer.kms.operation.ListResourceTags;
import coffer.kms.operation.PutKeyPolicy;
import coffer.kms.operation.ReEncrypt;
import coffer.kms.operation.RotateKeyOnDemand;
import coffer.kms.operation.ScheduleKeyDeletion;
import coffer.kms.operation.TagResource;
import coffer.kms.operation.UntagResource;
import coffer.kms.operation.UpdateAlias;
import coffer.kms.operation.UpdateKeyDescription;
import coffer.kms.operation.grant.CreateGrant;
import coffer.kms.operation.grant.ListGrants;
import coffer.kms.operation.grant.ListRetirableGrants;
import coffer.kms.operation.grant.RetireGrant;
import coffer.kms.operation.grant.RevokeGrant;
import coffer.kms.operation.keypair.DeriveSharedSecret;
import coffer.kms.operation.keypair.GenerateDataKeyPair;
import coffer.kms.operation.keypair.GenerateDataKeyPairWithoutPlaintext;
import coffer.kms.operation.keystore.CustomKeyStoreChange;
import coffer.kms.operation.keystore.DescribeCustomKeyStores;
import coffer.kms.operation.material.DeleteImportedKeyMaterial;
import coffer.kms.operation.material.GetParametersForImport;
import coffer.kms.operation.material.ImportKeyMaterial;
import coffer.kms.operation.region.ReplicateKey;
import coffer.kms.operation.region.UpdatePrimaryRegion;
import coffer.kms.operation.signature.GenerateMac;
import coffer.kms.operation.signature.GetPublicKey;
import coffer.kms.operation.signature.Sign;
import coffer.kms.operation.signature.Verify;
import coffer.kms.operation.signature.VerifyMac;
import coffer.kms.ring.KeyRing;
import coffer.stage.StageFailure;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The key service of a region: performs the operations of the KMS API and reports each call to the
 * listener. It has no state except caches, so that all nodes can serve the same key ring.
 */
public final class KmsService {
  private final KmsEnvironment environment;
  private final KmsCallListener listener;
  private final KmsLink link;
  private final AuditedAccess audited;
  private final Map<String, KmsOperation<?, ?>> operations;

  /**
   * @param ring the storage of keys and aliases
   * @param sealer encrypts key material under the root key
   * @param region for example {@code us-east-1}; part of every ARN
   */
  public KmsService(
      KeyRing ring,
      MaterialSealer sealer,
      SecureRandom random,
      Clock clock,
      String region,
      KmsCallListener listener) {
    this(KmsEnvironment.of(ring, sealer, random, clock, region), listener, KmsLink.DIRECT);
  }

  public KmsService(KmsEnvironment environment, KmsCallListener listener, KmsLink link) {
    this.link = link;
    this.environment = environment;
    this.listener = listener;
    this.audited = new AuditedAccess(environment.access(), listener);
    this.operations =
        operations(environment).stream()
            .collect(Collectors.toUnmodifiableMap(KmsOperation::name, Function.identity()));
  }

  private static List<KmsOperation<?, ?>> operations(KmsEnvironment environment) {
    var all = new ArrayList<KmsOperation<?, ?>>(CustomKeyStoreChange.all(environment));
    all.addAll(own(environment));
    return all;
  }

  private static List<KmsOperation<?, ?>> own(KmsEnvironment environment) {
    return List.of(
        new CancelKeyDeletion(environment),
        new CreateAlias(environment),
        new CreateGrant(environment),
        new CreateKey(environment),
        new Decrypt(environment),
        new DeleteAlias(environment),
        new DeleteImportedKeyMaterial(environment),
        new DescribeCustomKeyStores(environment),
        new DeriveSharedSecret(environment),
        new DescribeKey(environment),
        new DisableKey(environment),
        new DisableKeyRotation(environment),
        new EnableKey(environment),
        new EnableKeyRotation(environment),
        new Encrypt(environment),
        new GenerateDataKey(environment),
        new GenerateDataKeyPair(environment),
        new GenerateDataKeyPairWithoutPlaintext(environment),
        new GenerateDataKeyWithoutPlaintext(environment),
        new GenerateMac(environment),
        new GenerateRandom(environment),
        new GetKeyLastUsage(environment),
        new GetKeyPolicy(environment),
        new GetKeyRotationStatus(environment),
        new GetPublicKey(environment),
        new GetParametersForImport(environment),
        new ImportKeyMaterial(environment),
        new ListAliases(environment),
        new ListGrants(environment),
        new ListRetirableGrants(environment),
        new ListKeyPolicies(environment),
        new ListKeyRotations(environment),
        new ListKeys(environment),
        new ListResourceTags(environment),
        new PutKeyPolicy(environment),
        new ReEncrypt(environment),
        new ReplicateKey(environment),
        new RetireGrant(environment),
        new RevokeGrant(environment),
        new RotateKeyOnDemand(environment),
        new ScheduleKeyDeletion(environment),
        new Sign(environment),
        new TagResource(environment),
        new UntagResource(environment),
        new UpdateAlias(environment),
        new UpdateKeyDescription(environment),
        new UpdatePrimaryRegion(environment),
        new Verify(environment),
        new VerifyMac(environment));
  }

  /**
   * @param name for example {@code GenerateDataKey}
   */
  public Optional<KmsOperation<?, ?>> operation(String name) {
    return Optional.ofNullable(operations.get(name));
  }

  /**
   * Performs an operation and reports the call to the listener. Fails with {@link KmsException}.
   */
  public <Q extends KmsRequest, R> CompletionStage<R> perform(
      KmsOperation<Q, R> operation, Q request, KmsCallContext call) {
    call.presentGrantTokens(request.grantTokens());
    var reported =
        StageFailure.attempt(() -> operation.perform(request, call))
            .whenComplete(
                (answer, failure) -> {
                  if (failure == null) {
                    environment.uses().used(operation.name(), call);
                  }
                  listener.onCall(
                      new KmsCallListener.Call(
                          operation.name(),
                          call.principal(),
                          call.keyArn(),
                          call.viaService().isPresent(),
                          errorCode(failure),
                          request.auditParameters(),
                          call.origin()));
                });
    return link.deliver(reported);
  }

  /** The key checks that S3 needs. */
  public S3Keys forS3() {
    return new KeysForS3(environment, audited);
  }

  /** The factory of sealed keys, for the {@code KmsActor}. */
  public SealedKeys sealedKeys() {
    return new SealedKeys(environment, this, audited);
  }

  /**
   * The error messages of key policies that an earlier release accepted, but that are invalid under
   * the current rules, by key ARN. These policies remain in force.
   */
  public Map<String, String> invalidPolicies() {
    var found = new TreeMap<String, String>();
    for (var key : environment.table().allKeys()) {
      KeyPolicyRules.validationError(key.value())
          .ifPresent(error -> found.put(key.value().arn(), error));
    }
    return found;
  }

  /** The operator's rotation of leaked keys. */
  public MaterialRetirement retirement() {
    return new MaterialRetirement(environment);
  }

  /** The scheduled work: rotations and deletions. */
  public KeyDeadlines deadlines() {
    return new KeyDeadlines(environment);
  }

  /** The scheduled deletion of expired key material. */
  public ImportExpiry importExpiry() {
    return new ImportExpiry(environment);
  }

  /** The recorder of the last use of keys, whose notes have to be stored regularly. */
  public KeyUses uses() {
    return environment.uses();
  }

  private static Optional<String> errorCode(@Nullable Throwable failure) {
    if (failure == null) {
      return Optional.empty();
    }
    return Optional.of(
        StageFailure.cause(failure) instanceof KmsException refused
            ? refused.code().name()
            : KmsException.Code.KMSInternalException.name());
  }
}
