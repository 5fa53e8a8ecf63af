package coffer.kms.service;

import coffer.kms.key.Arns;
import coffer.kms.key.AwsManagedKey;
import coffer.kms.key.Constraints;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.ring.KeyRecord;
import coffer.policy.Principal;
import coffer.stage.StageFailure;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The implementation of {@link S3Keys}. Of its checks, only denials are audited. */
final class KeysForS3 implements S3Keys {
  private final KmsEnvironment kms;
  private final AuditedAccess access;

  KeysForS3(KmsEnvironment kms, AuditedAccess access) {
    this.kms = kms;
    this.access = access;
  }

  @Override
  public CompletionStage<String> usable(
      String keyId, Principal caller, Set<String> actions, Map<String, String> context) {
    var call = KmsCallContext.byS3(caller, S3Service.name(context, kms.arns().region()));
    if (keyId.equals(AwsManagedKey.ALIAS)
        || keyId.equals(kms.arns().alias(caller.account(), AwsManagedKey.ALIAS))) {
      return managed(caller.account()).thenApply(arn -> checked(arn, call, actions, context));
    }
    return StageFailure.attempt(
        () -> CompletableFuture.completedFuture(checked(keyId, call, actions, context)));
  }

  @Override
  public CompletionStage<String> managed(String account) {
    return new AwsManagedKey(kms).ensure(account);
  }

  @Override
  public boolean isManaged(String keyArn) {
    return kms.arns().reference(keyArn, "") instanceof Arns.ById(var account, var keyId)
        && kms.table().key(account, keyId).filter(key -> key.value().awsManaged()).isPresent();
  }

  @Override
  public Optional<String> arn(String keyId, String account) {
    try {
      return kms.keys().lookUp(keyId, account).map(KeyRecord::arn);
    } catch (KmsException invalidId) {
      return Optional.empty();
    }
  }

  private String checked(
      String keyId, KmsCallContext call, Set<String> actions, Map<String, String> context) {
    var key = kms.keys().find(Constraints.keyId(keyId, "keyId"), call).value();
    // Sorted, so that repeated requests fail with the same error message.
    for (var action : new TreeSet<>(actions)) {
      access.require(action, key, context, call);
    }
    KeyStateRules.requireEnabled(key);
    KeyStateRules.requireSymmetricEncryption(key, "GenerateDataKey");
    return key.arn();
  }
}
