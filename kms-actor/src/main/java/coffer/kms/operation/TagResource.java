package coffer.kms.operation;

import coffer.kms.key.Constraints;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsParameters;
import coffer.kms.key.Tag;
import coffer.kms.key.TagRules;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The TagResource operation: adds tags to a key or replaces their values. */
public final class TagResource implements KmsOperation<TagResource.Request, EmptyResponse> {
  private final KmsEnvironment kms;

  public TagResource(KmsEnvironment kms) {
    this.kms = kms;
  }

  public record Request(@Nullable String keyId, @Nullable List<Tag> tags) implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters().with("keyId", keyId).with("tags", tags).map();
    }
  }

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<EmptyResponse> perform(Request request, KmsCallContext call) {
    var keyId = Constraints.keyId(request.keyId(), "keyId");
    var tags = Constraints.required(request.tags(), "tags");
    return KeyChange.runWithinQuota(
        kms,
        keyId,
        call,
        key -> {
          var given = KmsParameters.ofTags(TagRules.merged(Map.of(), tags));
          kms.access().require("kms:TagResource", key, call, given);
          KeyStateRules.requireNotPendingDeletion(key);
          return key.withTags(TagRules.merged(key.tags(), tags));
        });
  }
}
