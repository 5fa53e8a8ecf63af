package coffer.http.observe.audit;

import coffer.http.auth.Caller;
import coffer.policy.Principal;
import coffer.policy.Principal.TemporarySession;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The caller in an audit record, as on the AWS page "CloudTrail userIdentity element". */
final class UserIdentity {
  private UserIdentity() {}

  static Map<String, Object> of(Caller caller) {
    return of(caller.principal(), caller.accessKeyId());
  }

  /** The map may be changed. */
  static Map<String, Object> of(Principal principal, String accessKeyId) {
    var identity = new LinkedHashMap<String, Object>();
    identity.put(
        "type",
        switch (principal.type()) {
          case ROOT -> "Root";
          case USER -> "IAMUser";
          case ASSUMED_ROLE -> "AssumedRole";
          case FEDERATED_USER -> "FederatedUser";
          case SERVICE -> "AWSService";
          case ANONYMOUS -> "AWSAccount";
        });
    identity.put("principalId", principal.principalId());
    identity.put("arn", principal.arn());
    identity.put("accountId", principal.account());
    if (!accessKeyId.isEmpty()) {
      identity.put("accessKeyId", accessKeyId);
    }
    if (principal.type() == Principal.Type.USER) {
      identity.put("userName", principal.name());
    }
    principal.session().ifPresent(one -> identity.put("sessionContext", context(principal, one)));
    return identity;
  }

  private static Map<String, Object> context(Principal principal, TemporarySession session) {
    var context = new LinkedHashMap<String, Object>();
    if (!session.issuerArn().equals(principal.arn())) {
      context.put("sessionIssuer", issuer(principal, session.issuerArn()));
    }
    for (var provider : session.claims().getOrDefault("aws:federatedprovider", List.of())) {
      context.put("webIdFederationData", Map.of("federatedProvider", provider));
    }
    var created = session.issued().truncatedTo(ChronoUnit.SECONDS).toString();
    context.put("attributes", Map.of("creationDate", created, "mfaAuthenticated", "false"));
    session.sourceIdentity().ifPresent(source -> context.put("sourceIdentity", source));
    return context;
  }

  private static Map<String, Object> issuer(Principal principal, String arn) {
    int name = arn.lastIndexOf('/') + 1;
    var issuer = new LinkedHashMap<String, Object>();
    if (principal.type() == Principal.Type.ASSUMED_ROLE) {
      issuer.put("type", "Role");
    } else {
      issuer.put("type", name == 0 ? "Root" : "IAMUser");
    }
    issuer.put("arn", arn);
    issuer.put("accountId", principal.account());
    if (name > 0) {
      issuer.put("userName", arn.substring(name));
    }
    return issuer;
  }

  /** A caller as another account sees it. */
  static Map<String, Object> ofForeign(Principal principal) {
    var identity = new LinkedHashMap<String, Object>();
    identity.put("type", "AWSAccount");
    identity.put("principalId", principal.principalId());
    identity.put("accountId", principal.account());
    return identity;
  }

  static Map<String, Object> ofWeb(String providerArn, String client, String subject) {
    var identity = new LinkedHashMap<String, Object>();
    identity.put("type", "WebIdentityUser");
    identity.put("principalId", providerArn + ":" + client + ":" + subject);
    identity.put("userName", subject);
    identity.put("identityProvider", providerArn);
    return identity;
  }
}
