package coffer.policy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The authenticated caller of a request: the root user of an account, an IAM user, an assumed role,
 * a federated user, Coffer itself, or an anonymous caller.
 *
 * @param type the kind of identity, which determines how policies apply
 * @param account twelve digits; for anonymous callers the name used in audit records
 * @param arn for example {@code arn:aws:iam::000000000000:user/alice}; {@code
 *     arn:aws:iam::000000000000:root} for root
 * @param principalId the stable ID recorded in the audit log; never a secret
 * @param name the user's name; {@code root} for root
 * @param policies the identity policies attached to the user; ignored for root, which is always
 *     allowed in its account
 * @param tags the tags of the user, role or session
 * @param session present with temporary credentials
 * @param ceilings the permissions boundary and the policies of the session
 * @param boundArns for its own ARN and that of its session's issuer, see {@link #namesOf}
 */
public record Principal(
    Type type,
    String account,
    String arn,
    String principalId,
    String name,
    List<PolicyDocument> policies,
    Map<String, String> tags,
    Optional<TemporarySession> session,
    List<Ceiling> ceilings,
    Map<String, List<String>> boundArns) {

  /**
   * Policies that grant nothing, but one of which has to allow what identity policies allow.
   *
   * @param type {@link PolicyType#BOUNDARY} or {@link PolicyType#SESSION}
   */
  public record Ceiling(PolicyType type, List<PolicyDocument> policies) {
    public Ceiling {
      policies = List.copyOf(policies);
    }
  }

  /**
   * The session of temporary credentials.
   *
   * @param issuerArn the role that was assumed, or the user who asked for the credentials
   * @param issued the time at which the credentials were issued
   * @param sourceIdentity the value of {@code aws:SourceIdentity}
   * @param transitiveTagKeys the keys of the tags that pass to the next session of a role chain
   * @param claims the condition keys of a sign-in with an identity provider, in lower case: {@code
   *     aws:federatedprovider}, {@code ISSUER:sub} and so on; for an AWS service, those of its
   *     source
   */
  public record TemporarySession(
      String issuerArn,
      Instant issued,
      Optional<String> sourceIdentity,
      Set<String> transitiveTagKeys,
      Map<String, List<String>> claims) {

    public TemporarySession {
      transitiveTagKeys = Set.copyOf(transitiveTagKeys);
      claims = Map.copyOf(claims);
    }

    /** A session of which only the issuer's ARN and the time are known. */
    public TemporarySession(String issuerArn, Instant issued) {
      this(issuerArn, issued, Optional.empty(), Set.of(), Map.of());
    }
  }

  /** The kinds of identity. */
  public enum Type {
    ROOT,
    USER,
    /** A session of a role, by AssumeRole or AssumeRoleWithWebIdentity. */
    ASSUMED_ROLE,
    /** A session by GetFederationToken. */
    FEDERATED_USER,
    /** Coffer itself, for example in a lifecycle run. Never the identity of a client's request. */
    SERVICE,
    /**
     * The caller of an unsigned request: matched by {@code "*"} only, without policies of its own.
     */
    ANONYMOUS
  }

  /** An estimate of its memory, with that of its policies although others may share them. */
  public long bytes() {
    long bytes = 1024 + bytesOf(tags.keySet()) + bytesOf(tags.values());
    bytes += policies.stream().mapToLong(PolicyDocument::bytes).sum();
    for (var ceiling : ceilings) {
      bytes += ceiling.policies().stream().mapToLong(PolicyDocument::bytes).sum();
    }
    var claims = session.map(TemporarySession::claims).orElse(Map.of());
    return bytes
        + claims.values().stream().mapToLong(Principal::bytesOf).sum()
        + boundArns.values().stream().mapToLong(Principal::bytesOf).sum();
  }

  private static long bytesOf(Collection<String> texts) {
    return texts.stream().mapToLong(text -> 48 + 2L * text.length()).sum();
  }

  /** The anonymous principal, which belongs to no account. */
  public static final Principal ANONYMOUS =
      new Principal(
          Type.ANONYMOUS, "ANONYMOUS_PRINCIPAL", "anonymous", "anonymous", "anonymous", List.of());

  public Principal {
    policies = List.copyOf(policies);
    tags = Map.copyOf(tags);
    ceilings = List.copyOf(ceilings);
    boundArns = Map.copyOf(boundArns);
  }

  /**
   * A principal whose ceilings are not told apart.
   *
   * @param limits of a role's or federated session, the last counts as its session policies; all
   *     others count as permissions boundaries
   */
  public Principal(
      Type type,
      String account,
      String arn,
      String principalId,
      String name,
      List<PolicyDocument> policies,
      List<List<PolicyDocument>> limits,
      Map<String, String> tags,
      Optional<TemporarySession> session) {
    this(
        type,
        account,
        arn,
        principalId,
        name,
        policies,
        tags,
        session,
        ceilings(type, limits),
        Map.of());
  }

  /** A principal with long-term credentials, without tags and permissions boundary. */
  public Principal(
      Type type,
      String account,
      String arn,
      String principalId,
      String name,
      List<PolicyDocument> policies) {
    this(
        type,
        account,
        arn,
        principalId,
        name,
        policies,
        Map.of(),
        Optional.empty(),
        List.of(),
        Map.of());
  }

  private static List<Ceiling> ceilings(Type type, List<List<PolicyDocument>> limits) {
    var ceilings = new ArrayList<Ceiling>();
    for (var limit : limits) {
      boolean ofSession = hasIssuer(type) && ceilings.size() == limits.size() - 1;
      ceilings.add(new Ceiling(ofSession ? PolicyType.SESSION : PolicyType.BOUNDARY, limit));
    }
    return ceilings;
  }

  private static boolean hasIssuer(Type type) {
    return type == Type.ASSUMED_ROLE || type == Type.FEDERATED_USER;
  }

  /** The policies of all ceilings. */
  public List<List<PolicyDocument>> limits() {
    return ceilings.stream().map(Ceiling::policies).toList();
  }

  /** The policy of a user's access key, which no resource's policy and no grant can overrule. */
  Optional<Ceiling> keyPolicy() {
    return type != Type.USER || ceilings.isEmpty()
        ? Optional.empty()
        : Optional.of(ceilings.getLast()).filter(last -> last.type() == PolicyType.SESSION);
  }

  /** The permissions boundary, if there is one. */
  public Optional<Ceiling> boundary() {
    return ceilings.stream().filter(ceiling -> ceiling.type() == PolicyType.BOUNDARY).findFirst();
  }

  /** Whether any of the principal's policies, of whichever type, uses a key with this prefix. */
  public boolean usesKey(String prefix) {
    for (var ceiling : ceilings) {
      if (usesKey(ceiling.policies(), prefix)) {
        return true;
      }
    }
    return usesKey(policies, prefix);
  }

  private static boolean usesKey(List<PolicyDocument> policies, String prefix) {
    for (var policy : policies) {
      if (policy.usesKey(prefix)) {
        return true;
      }
    }
    return false;
  }

  /** The values of one of the {@link TemporarySession#claims}; empty if it has no such claim. */
  List<String> claim(String key) {
    return session.isEmpty() ? List.of() : session.get().claims().getOrDefault(key, List.of());
  }

  /** False for anonymous callers and AWS services, to which only a resource can allow anything. */
  public boolean hasAccount() {
    return type != Type.ANONYMOUS && !isAwsService();
  }

  /** Whether this is one of {@link #awsService}, which have a name in place of an ARN. */
  public boolean isAwsService() {
    return type == Type.SERVICE && arn.equals(name);
  }

  /**
   * The names under which stored policies and grants mean the present holder of one of this
   * principal's ARNs. They differ from it if the ARN had another holder before, or the holder had
   * another ARN.
   */
  public List<String> namesOf(String arn) {
    var bound = boundArns.get(arn);
    return bound == null ? List.of(arn) : bound;
  }

  /** The same principal with other names in stored policies and grants. */
  public Principal withBoundArns(Map<String, List<String>> bound) {
    return new Principal(
        type, account, arn, principalId, name, policies, tags, session, ceilings, bound);
  }

  /**
   * How closely a statement or grant names this principal, apart from its account.
   *
   * @param names whether it has the given name of a user, role, session or service
   */
  public Grantee namedBy(Predicate<String> names) {
    if (isNamed(arn, names)) {
      return Grantee.CALLER;
    }
    return hasIssuer(type) && session.isPresent() && isNamed(session.get().issuerArn(), names)
        ? Grantee.ISSUER
        : Grantee.NONE;
  }

  private boolean isNamed(String arn, Predicate<String> names) {
    for (var one : namesOf(arn)) {
      if (names.test(one)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The ARN that {@code aws:PrincipalArn} has: for an assumed role that of the role, for others
   * their own.
   */
  public String identityArn() {
    return type == Type.ASSUMED_ROLE && session.isPresent() ? session.get().issuerArn() : arn;
  }

  /** The root user of {@code account}. */
  public static Principal root(String account) {
    return new Principal(
        Type.ROOT, account, "arn:aws:iam::" + account + ":root", account, "root", List.of());
  }

  /**
   * The AWS service in whose place Coffer writes to a bucket, for the evaluation of the bucket's
   * policy.
   *
   * @param name for example {@code logging.s3.amazonaws.com}
   */
  public static Principal awsService(String name) {
    return new Principal(Type.SERVICE, "", name, name, name, List.of());
  }

  /**
   * An AWS service that acts for a resource, such as the bucket that a report is about.
   *
   * @param home the account in which the service looks up key IDs and aliases; it has no rights
   *     there
   * @param sourceArn the value of {@code aws:SourceArn}
   * @param sourceAccount the value of {@code aws:SourceAccount}
   */
  public static Principal awsService(
      String name, String home, String sourceArn, String sourceAccount, Instant now) {
    var source =
        Map.of(
            GlobalKeys.SOURCE_ARN,
            List.of(sourceArn),
            GlobalKeys.SOURCE_ACCOUNT,
            List.of(sourceAccount));
    var session = new TemporarySession(name, now, Optional.empty(), Set.of(), source);
    return new Principal(
        Type.SERVICE,
        home,
        name,
        name,
        name,
        List.of(),
        Map.of(),
        Optional.of(session),
        List.of(),
        Map.of());
  }

  /**
   * The identity for which replication to a site reads a bucket: a session, named after the bucket,
   * of the built-in role {@code arn:aws:iam::ACCOUNT:role/coffer:replication}. Its identity policy
   * allows {@code kms:Decrypt} and nothing else, so it can use the keys that trust its account.
   *
   * @param account the owner of the bucket
   * @param bucketArn the value of {@code aws:SourceArn}
   */
  public static Principal replication(String account, String bucketArn, Instant now) {
    return ReplicationRole.session(account, bucketArn, now);
  }

  /** Whether this is an AWS service, or replication, that acts for the given resource. */
  public boolean actsFor(String sourceArn) {
    return claim(GlobalKeys.SOURCE_ARN).contains(sourceArn);
  }

  /** Coffer's own identity in {@code account}. It can use the keys that trust that account. */
  public static Principal service(String account) {
    return new Principal(
        Type.SERVICE,
        account,
        "arn:aws:iam::" + account + ":service/coffer",
        "coffer",
        "coffer",
        List.of());
  }
}
