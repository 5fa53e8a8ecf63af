package coffer.http.identity;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.iam.operation.IamService;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Kind;
import coffer.kms.ring.Stored;
import coffer.policy.PolicyDocument;
import coffer.policy.Principal;
import coffer.policy.Principal.TemporarySession;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The identities of the configuration file and those of IAM. A principal is put together once after
 * each change of the directory, not for each request. Thread-safe.
 */
public final class ReplicatedIdentities implements Identities {
  private static final int KNOWN_MAX = 100_000;
  private static final PolicyDocument ALL =
      PolicyDocument.parse(
          "{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"*\", \"Resource\": \"*\"}}");

  private final Identities configured;
  private final IamService iam;
  private final KeyUses uses;
  private final ConcurrentHashMap<String, Known<AccessKey>> keys = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<String, Known<Principal>> principals = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<String, Known<Principal>> sessions = new ConcurrentHashMap<>();

  /** An access key or a principal as of a revision of the directory. */
  private record Known<T>(long revision, T value) {}

  public ReplicatedIdentities(Identities configured, IamService iam, KeyUses uses) {
    this.configured = configured;
    this.iam = iam;
    this.uses = uses;
  }

  @Override
  public Optional<AccessKey> accessKey(String accessKeyId) {
    var found = keys.get(accessKeyId);
    if (found != null && found.revision() == iam.directory().revision()) {
      return Optional.of(found.value());
    }
    var fixed = configured.accessKey(accessKeyId);
    return fixed.isPresent() ? fixed : stored(accessKeyId);
  }

  private Optional<AccessKey> stored(String accessKeyId) {
    long revision = iam.directory().revision();
    var key = iam.directory().accessKey(accessKeyId).map(Stored::value);
    if (key.isEmpty()) {
      keys.remove(accessKeyId);
      if (!iam.directory().complete()) {
        throw new S3Exception(S3Error.ServiceUnavailable);
      }
      return Optional.empty();
    }
    var found =
        key.filter(one -> one.active())
            .flatMap(one -> iam.directory().identity(Kind.USER, one.account(), one.user()))
            .flatMap(
                user ->
                    iam.secret(key.get())
                        .map(
                            secret ->
                                new AccessKey(
                                    accessKeyId, secret, iam.principals().user(user.value()))));
    found.ifPresent(one -> remember(keys, accessKeyId, new Known<>(revision, one)));
    return found;
  }

  private static <T> void remember(
      ConcurrentHashMap<String, Known<T>> known, String id, Known<T> found) {
    if (known.size() >= KNOWN_MAX) {
      known.clear();
    }
    known.put(id, found);
  }

  @Override
  public Optional<Principal> principal(String arn) {
    var fixed = configured.principal(arn);
    return fixed.isPresent()
        ? fixed
        : current(principals, arn, () -> identity(arn).map(iam.principals()::user));
  }

  /** A principal as it was put together before, or anew after a change of the directory. */
  private Optional<Principal> current(
      ConcurrentHashMap<String, Known<Principal>> known,
      String id,
      Supplier<Optional<Principal>> assembled) {
    var found = known.get(id);
    long revision = iam.directory().revision();
    if (found != null && found.revision() == revision) {
      return Optional.of(found.value());
    }
    var principal = assembled.get();
    principal.ifPresent(one -> remember(known, id, new Known<>(revision, one)));
    return principal;
  }

  /** Finds a user or role of IAM by its ARN. */
  private Optional<Identity> identity(String arn) {
    return iam.directory()
        .identity(Kind.USER, arn)
        .or(() -> iam.directory().identity(Kind.ROLE, arn))
        .map(Stored::value);
  }

  @Override
  public Optional<Principal> principal(TemporaryTicket ticket) {
    return current(sessions, ticket.accessKeyId(), () -> assembled(ticket));
  }

  private Optional<Principal> assembled(TemporaryTicket ticket) {
    return switch (ticket.kind()) {
      case SESSION -> issuer(ticket).map(user -> session(user, ticket));
      case FEDERATION -> issuer(ticket).map(user -> federated(user, ticket));
      case ROLE ->
          identity(ticket.issuerArn())
              .filter(role -> role.id().equals(ticket.issuerId()))
              .map(role -> assumed(role, ticket));
    };
  }

  private Optional<Principal> issuer(TemporaryTicket ticket) {
    var key = ticket.issuingKey();
    return principal(ticket.issuerArn())
        .filter(user -> user.principalId().equals(ticket.issuerId()))
        .filter(user -> key == null || key.isIn(configured));
  }

  private static Optional<TemporarySession> facts(TemporaryTicket ticket) {
    return Optional.of(
        new TemporarySession(ticket.issuerArn(), Instant.ofEpochMilli(ticket.issuedMillis())));
  }

  private static Principal session(Principal user, TemporaryTicket ticket) {
    return new Principal(
        user.type(),
        user.account(),
        user.arn(),
        user.principalId(),
        user.name(),
        user.policies(),
        user.limits(),
        user.tags(),
        facts(ticket));
  }

  private Principal federated(Principal user, TemporaryTicket ticket) {
    var limits = new ArrayList<>(user.limits());
    limits.add(sessionPolicies(ticket));
    return new Principal(
        Principal.Type.FEDERATED_USER,
        user.account(),
        "arn:aws:sts::" + user.account() + ":federated-user/" + ticket.name(),
        user.account() + ":" + ticket.name(),
        ticket.name(),
        user.type() == Principal.Type.ROOT ? List.of(ALL) : user.policies(),
        limits,
        ticket.tags(),
        facts(ticket));
  }

  private Principal assumed(Identity role, TemporaryTicket ticket) {
    var limits = new ArrayList<>(iam.principals().limits(role));
    if (!ticket.policies().isEmpty() || !ticket.policyArns().isEmpty()) {
      limits.add(sessionPolicies(ticket));
    }
    Map<String, String> tags = new HashMap<>(role.tags());
    tags.putAll(ticket.tags());
    return new Principal(
        Principal.Type.ASSUMED_ROLE,
        role.account(),
        "arn:aws:sts::" + role.account() + ":assumed-role/" + role.name() + "/" + ticket.name(),
        role.id() + ":" + ticket.name(),
        ticket.name(),
        iam.principals().policies(role),
        limits,
        tags,
        facts(ticket));
  }

  private List<PolicyDocument> sessionPolicies(TemporaryTicket ticket) {
    var policies = new ArrayList<PolicyDocument>();
    ticket.policies().forEach(json -> policies.add(iam.principals().parsed(json)));
    ticket.policyArns().forEach(arn -> iam.principals().managed(arn).ifPresent(policies::add));
    return policies;
  }

  @Override
  public void used(AccessKey key, String service) {
    if (key.principal().type() == Principal.Type.USER) {
      uses.used(key.accessKeyId(), service);
    }
  }
}
