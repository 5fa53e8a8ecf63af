package coffer.store.identity;

import coffer.iam.directory.IamPrincipals;
import coffer.iam.record.Identity;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyType;
import coffer.policy.Principal;
import coffer.policy.Principal.Ceiling;
import coffer.policy.Principal.TemporarySession;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The principal of temporary credentials: their ticket put together with the user or role as it is
 * now. There is none once a managed session policy has been deleted, since its denials would be
 * gone.
 */
record SessionPrincipal(TemporaryTicket ticket, IamPrincipals principals) {
  private static final PolicyDocument ALL =
      PolicyDocument.parse(
          "{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"*\", \"Resource\": \"*\"}}");

  Principal ofUser(Principal user) {
    return new Principal(
        user.type(),
        user.account(),
        user.arn(),
        user.principalId(),
        user.name(),
        user.policies(),
        user.tags(),
        session(),
        user.ceilings(),
        Map.of());
  }

  /** Without session policies, it has none of the user's permissions. */
  Optional<Principal> federatedBy(Principal user) {
    return below(user.ceilings())
        .map(
            ceilings ->
                new Principal(
                    Principal.Type.FEDERATED_USER,
                    user.account(),
                    "arn:aws:sts::" + user.account() + ":federated-user/" + ticket.name(),
                    user.account() + ":" + ticket.name(),
                    ticket.name(),
                    user.type() == Principal.Type.ROOT ? List.of(ALL) : user.policies(),
                    tagsOver(user.tags()),
                    session(),
                    ceilings,
                    Map.of()));
  }

  /** Without session policies, it has all of the role's permissions. */
  Optional<Principal> ofRole(Identity role) {
    var boundary = principals.ceilings(role);
    boolean limited = !ticket.policies().isEmpty() || !ticket.policyArns().isEmpty();
    var arn =
        "arn:aws:sts::" + role.account() + ":assumed-role/" + role.name() + "/" + ticket.name();
    return (limited ? below(boundary) : Optional.of(boundary))
        .map(
            ceilings ->
                new Principal(
                    Principal.Type.ASSUMED_ROLE,
                    role.account(),
                    arn,
                    role.id() + ":" + ticket.name(),
                    ticket.name(),
                    principals.policies(role),
                    tagsOver(role.tags()),
                    session(),
                    ceilings,
                    Map.of()));
  }

  /** The boundary and the session policies; empty if one of these no longer exists. */
  private Optional<List<Ceiling>> below(List<Ceiling> boundary) {
    var policies = new ArrayList<PolicyDocument>();
    ticket.policies().forEach(json -> policies.add(principals.parsed(json)));
    for (var arn : ticket.policyArns()) {
      var managed = principals.managed(arn);
      if (managed.isEmpty()) {
        return Optional.empty();
      }
      policies.add(managed.get());
    }
    var ceilings = new ArrayList<>(boundary);
    ceilings.add(new Ceiling(PolicyType.SESSION, policies));
    return Optional.of(ceilings);
  }

  /** A session tag replaces the tag of the same key, whatever the case of either. */
  private Map<String, String> tagsOver(Map<String, String> ofIssuer) {
    var replaced =
        ticket.tags().keySet().stream().map(key -> key.toLowerCase(Locale.ROOT)).toList();
    var tags = new HashMap<>(ofIssuer);
    tags.keySet().removeIf(key -> replaced.contains(key.toLowerCase(Locale.ROOT)));
    tags.putAll(ticket.tags());
    return tags;
  }

  private Optional<TemporarySession> session() {
    return Optional.of(
        new TemporarySession(
            ticket.issuerArn(),
            Instant.ofEpochMilli(ticket.issuedMillis()),
            Optional.ofNullable(ticket.sourceIdentity()),
            ticket.transitiveTagKeys(),
            ticket.claims()));
  }
}
