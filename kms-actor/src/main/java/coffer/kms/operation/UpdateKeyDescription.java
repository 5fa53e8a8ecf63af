package coffer.kms.operation;

import coffer.kms.key.Constraints;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The UpdateKeyDescription operation: replaces the description of a key. */
public final class UpdateKeyDescription
    implements KmsOperation<UpdateKeyDescription.Request, EmptyResponse> {
  private final KmsEnvironment kms;

  public UpdateKeyDescription(KmsEnvironment kms) {
    this.kms = kms;
  }

  record Request(@Nullable String keyId, @Nullable String description) implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters().with("keyId", keyId).with("description", description).map();
    }
  }

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<EmptyResponse> perform(Request request, KmsCallContext call) {
    var keyId = Constraints.keyId(request.keyId(), "keyId");
    var description =
        Constraints.atMost(
            Constraints.required(request.description(), "description"),
            "description",
            Constraints.DESCRIPTION_CHARS_MAX);
    return KeyChange.runWithinQuota(
        kms,
        keyId,
        call,
        key -> {
          kms.access().require("kms:UpdateKeyDescription", key, call);
          KeyStateRules.requireNotPendingDeletion(key);
          return key.withDescription(description);
        });
  }
}
