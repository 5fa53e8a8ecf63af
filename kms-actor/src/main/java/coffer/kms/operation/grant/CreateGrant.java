package coffer.kms.operation.grant;

import coffer.kms.grant.Grant;
import coffer.kms.grant.GrantConstraints;
import coffer.kms.grant.GrantIds;
import coffer.kms.grant.GrantTable;
import coffer.kms.key.Constraints;
import coffer.kms.key.KeyRingTransaction.Change;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.operation.AuditParameters;
import coffer.kms.operation.KmsOperation;
import coffer.kms.operation.KmsRequest;
import coffer.kms.ring.KeyRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The CreateGrant operation: allows a principal some operations with a key. A repeated request with
 * a name returns the existing grant.
 */
public final class CreateGrant implements KmsOperation<CreateGrant.Request, CreateGrant.Response> {
  private final KmsEnvironment kms;

  public CreateGrant(KmsEnvironment kms) {
    this.kms = kms;
  }

  record Request(
      @Nullable String keyId,
      @Nullable String granteePrincipal,
      @Nullable String granteeServicePrincipal,
      @Nullable String retiringPrincipal,
      @Nullable String retiringServicePrincipal,
      @Nullable List<String> operations,
      @Nullable GrantConstraints constraints,
      @Nullable List<String> grantTokens,
      @Nullable String name,
      @Nullable Boolean dryRun)
      implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters()
          .with("keyId", keyId)
          .with("granteePrincipal", granteePrincipal)
          .with("granteeServicePrincipal", granteeServicePrincipal)
          .with("retiringPrincipal", retiringPrincipal)
          .with("retiringServicePrincipal", retiringServicePrincipal)
          .with("operations", operations)
          .with("constraints", audited(constraints))
          .with("name", name)
          .map();
    }

    private static @Nullable Map<String, Object> audited(@Nullable GrantConstraints given) {
      return given == null
          ? null
          : new AuditParameters()
              .with("encryptionContextEquals", given.encryptionContextEquals())
              .with("encryptionContextSubset", given.encryptionContextSubset())
              .with("sourceArn", given.sourceArn())
              .map();
    }
  }

  /** The response. */
  record Response(String grantToken, String grantId) {}

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<Response> perform(Request request, KmsCallContext call) {
    var keyId = Constraints.keyId(request.keyId(), "keyId");
    var rules = GrantRules.checked(request);
    var conflicted = new AtomicBoolean();
    return kms.transaction()
        .runWithinQuota(() -> creation(keyId, request, rules, call, conflicted.getAndSet(true)))
        .thenApply(grant -> new Response(kms.grantTokens().issue(grant), grant.id()));
  }

  private Change<Grant> creation(
      String keyId, Request request, GrantRules rules, KmsCallContext call, boolean conflicted) {
    var key = kms.keys().findById(keyId, call).value();
    var draft = rules.grant(key, call.account(), kms.clock().millis());
    kms.access().requireGrantCreation(draft, key, call);
    var bound = draft.withPrincipals(kms::boundPrincipal);
    var grant = bound.withId(GrantIds.of(bound, kms.random()));
    KeyStateRules.requireEnabled(key);
    GrantRules.requireSupported(grant, key);
    var existing = kms.grants().find(GrantTable.OfKey.of(key), grant.id());
    if (existing.isEmpty()) {
      requireRoom(key);
    }
    Constraints.notDryRun(request.dryRun());
    // Only a conflict shows that another node has not revoked the grant meanwhile.
    return existing.isPresent() && conflicted
        ? Change.none(existing.get().value())
        : Change.of(kms.grants().creation(grant), grant);
  }

  private void requireRoom(KeyRecord key) {
    if (!key.awsManaged()
        && kms.grants().count(GrantTable.OfKey.of(key)) >= GrantTable.GRANTS_OF_KEY_MAX) {
      throw new KmsException(
          Code.LimitExceededException,
          key.arn() + " has " + GrantTable.GRANTS_OF_KEY_MAX + " grants, the maximum.");
    }
  }
}
