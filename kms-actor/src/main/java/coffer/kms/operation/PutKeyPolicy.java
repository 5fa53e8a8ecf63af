package coffer.kms.operation;

import coffer.kms.key.Constraints;
import coffer.kms.key.KeyPolicyRules;
import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsParameters;
import coffer.kms.key.KmsRequestContext;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The PutKeyPolicy operation: replaces the key policy. */
public final class PutKeyPolicy implements KmsOperation<PutKeyPolicy.Request, EmptyResponse> {
  private final KmsEnvironment kms;

  public PutKeyPolicy(KmsEnvironment kms) {
    this.kms = kms;
  }

  record Request(
      @Nullable String keyId,
      @Nullable String policyName,
      @Nullable String policy,
      @Nullable Boolean bypassPolicyLockoutSafetyCheck)
      implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters()
          .with("keyId", keyId)
          .with("policyName", policyName)
          .with("policy", policy)
          .with("bypassPolicyLockoutSafetyCheck", bypassPolicyLockoutSafetyCheck)
          .map();
    }
  }

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<EmptyResponse> perform(Request request, KmsCallContext call) {
    var keyId = Constraints.keyId(request.keyId(), "keyId");
    KeyPolicyRules.requireDefaultName(request.policyName());
    var submitted = Constraints.required(request.policy(), "policy");
    boolean bypass = Boolean.TRUE.equals(request.bypassPolicyLockoutSafetyCheck());
    return kms.transaction()
        .runWithinQuota(
            () -> {
              var key = kms.keys().findById(keyId, call);
              var parameters = KmsParameters.of(KmsParameters.BYPASS, bypass);
              kms.access().require("kms:PutKeyPolicy", key.value(), call, parameters);
              var subject = KmsRequestContext.Subject.of(key.value());
              var policy = kms.boundPolicy(submitted);
              KeyPolicyRules.check(policy, key.value().arn(), subject, bypass, kms.access(), call);
              return KeyRingTransaction.Change.of(
                  kms.table().change(key, key.value().withPolicy(policy)), new EmptyResponse());
            });
  }
}
