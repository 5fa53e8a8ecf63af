package coffer.iam.directory;

import coffer.cache.Caches;
import coffer.iam.record.AccessKey;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Kind;
import coffer.policy.ParsedDocuments;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import coffer.policy.PolicyType;
import coffer.policy.Principal;
import coffer.policy.Principal.Ceiling;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The principals that follow from the directory: each identity with its compiled policies, those of
 * its groups, and its permissions boundary. Thread-safe.
 */
public final class IamPrincipals {
  private static final int HELD_HEAP_DIVISOR = 64;

  /** Stands for a policy that this release cannot read: its Deny statements are unknown. */
  private static final PolicyDocument NOTHING =
      PolicyDocument.parse(
          "{\"Statement\": {\"Effect\": \"Deny\", \"Action\": \"*\", \"Resource\": \"*\"}}");

  private final IamDirectory directory;
  private final ParsedDocuments<PolicyDocument> parsed = ParsedDocuments.policies();

  /**
   * The policies that a principal still holds. An identity can have more than the cache of
   * documents keeps, and its concurrent requests must not each have their own copy.
   */
  private final Cache<String, PolicyDocument> held =
      Caches.<String, PolicyDocument>ofHeap(HELD_HEAP_DIVISOR, (json, _) -> json.length())
          .weakValues()
          .build();

  public IamPrincipals(IamDirectory directory) {
    this.directory = directory;
  }

  /** The principal of a user with long-term credentials. */
  public Principal user(Identity user) {
    return user(user, ceilings(user));
  }

  /** The principal of a user who signs with a key, whose policy counts as a session policy. */
  public Principal user(Identity user, AccessKey key) {
    var ceilings = new ArrayList<>(ceilings(user));
    key.policy()
        .ifPresent(json -> ceilings.add(new Ceiling(PolicyType.SESSION, List.of(parsed(json)))));
    return user(user, ceilings);
  }

  private Principal user(Identity user, List<Ceiling> ceilings) {
    return bound(
        new Principal(
            Principal.Type.USER,
            user.account(),
            user.arn(),
            user.id(),
            user.name(),
            policies(user),
            user.tags(),
            Optional.empty(),
            ceilings,
            Map.of()));
  }

  /**
   * The principal with the names that mean it in stored policies and grants. Each principal that is
   * authorized must pass through here: otherwise it is taken for the first holder of its ARN.
   */
  public Principal bound(Principal principal) {
    var binding = directory.binding();
    var names = new HashMap<String, List<String>>();
    principal
        .session()
        .map(Principal.TemporarySession::issuerArn)
        .ifPresent(
            issuer -> {
              var id = directory.identity(Kind.USER, issuer).map(user -> user.value().id());
              names.put(issuer, binding.names(issuer, id.orElse("")));
            });
    names.put(principal.arn(), binding.names(principal.arn(), principal.principalId()));
    names.entrySet().removeIf(of -> of.getValue().equals(List.of(of.getKey())));
    return principal.withBoundArns(names);
  }

  /** All identity policies of a user, group or role, including those of the user's groups. */
  public List<PolicyDocument> policies(Identity identity) {
    var all = new ArrayList<PolicyDocument>();
    add(identity, all);
    for (var group : identity.groups()) {
      directory
          .identity(Kind.GROUP, identity.account(), group)
          .ifPresent(found -> add(found.value(), all));
    }
    return all;
  }

  private void add(Identity identity, List<PolicyDocument> all) {
    identity.grants().inline().values().forEach(json -> all.add(parsed(json)));
    identity.grants().attached().forEach(arn -> managed(arn).ifPresent(all::add));
  }

  /** The permissions boundary, if there is one. */
  public List<List<PolicyDocument>> limits(Identity identity) {
    var boundary = identity.grants().boundary();
    return boundary == null
        ? List.of()
        : List.of(managed(boundary).map(List::of).orElse(List.of(NOTHING)));
  }

  /** The same as the ceiling of a principal. */
  public List<Ceiling> ceilings(Identity identity) {
    return limits(identity).stream().map(limit -> new Ceiling(PolicyType.BOUNDARY, limit)).toList();
  }

  /** The compiled default version of a managed policy. */
  public Optional<PolicyDocument> managed(String arn) {
    return directory.policy(arn).map(found -> parsed(found.value().json()));
  }

  /** Compiles a stored policy, or finds it compiled. */
  public PolicyDocument parsed(String json) {
    try {
      return held.get(json, parsed::of);
    } catch (PolicySyntaxException unreadable) {
      return NOTHING;
    }
  }
}
