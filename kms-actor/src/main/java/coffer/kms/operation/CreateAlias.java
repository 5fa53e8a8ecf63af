package coffer.kms.operation;

import coffer.kms.key.AliasRules;
import coffer.kms.key.Constraints;
import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.ring.AliasRecord;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The CreateAlias operation: creates an alias for a key. */
public final class CreateAlias implements KmsOperation<CreateAlias.Request, EmptyResponse> {
  private final KmsEnvironment kms;

  public CreateAlias(KmsEnvironment kms) {
    this.kms = kms;
  }

  public record Request(@Nullable String aliasName, @Nullable String targetKeyId)
      implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters()
          .with("aliasName", aliasName)
          .with("targetKeyId", targetKeyId)
          .map();
    }
  }

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<EmptyResponse> perform(Request request, KmsCallContext call) {
    var name = AliasRules.newName(request.aliasName());
    var keyId = Constraints.keyId(request.targetKeyId(), "targetKeyId");
    return kms.transaction()
        .runWithinQuota(
            () -> {
              var key = AliasRules.target(kms, keyId, call);
              AliasRules.require(kms, "kms:CreateAlias", name, key, call);
              AliasRules.requireNotReserved(name);
              KeyStateRules.requireNotPendingDeletion(key);
              var arn = kms.arns().alias(call.account(), name);
              if (kms.table().alias(call.account(), name).isPresent()) {
                throw new KmsException(
                    Code.AlreadyExistsException,
                    "An alias with the name " + arn + " already exists");
              }
              AliasRules.requireBelowLimit(kms, call);
              long now = kms.clock().millis();
              var alias = new AliasRecord(call.account(), name, arn, key.keyId(), now, now);
              return KeyRingTransaction.Change.of(
                  kms.table().aliasCreation(alias), new EmptyResponse());
            });
  }
}
