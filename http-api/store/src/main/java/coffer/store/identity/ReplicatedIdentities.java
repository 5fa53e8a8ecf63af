package coffer.store.identity;

import coffer.cache.Caches;
import coffer.iam.operation.IamService;
import coffer.iam.record.Account;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Kind;
import coffer.kms.ring.Stored;
import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The identities of the configuration file and those of IAM. A principal is put together once after
 * each change of the directory, not for each request. Thread-safe.
 */
public final class ReplicatedIdentities implements Identities {
  private static final int HEAP_DIVISOR = 128;

  private final Identities configured;
  private final IamService iam;
  private final KeyUses uses;
  private final Cache<String, Known<KnownKey>> keys =
      Caches.<String, Known<KnownKey>>ofHeap(
              HEAP_DIVISOR, (_, known) -> known.value().key().principal().bytes())
          .build();
  private final Cache<Name, Known<Principal>> principals =
      Caches.<Name, Known<Principal>>ofHeap(HEAP_DIVISOR, (_, known) -> known.value().bytes())
          .build();

  /** The ways in which a principal is asked for. */
  private enum By {
    ARN,
    STORED_NAME,
    SESSION
  }

  private record Name(By by, String id) {}

  /** An access key or a principal as of a revision of the directory. */
  private record Known<T>(long revision, T value) {}

  /**
   * @param expiration in milliseconds since 1970
   */
  private record KnownKey(AccessKey key, Optional<Long> expiration) {}

  public ReplicatedIdentities(Identities configured, IamService iam, KeyUses uses) {
    this.configured = configured;
    this.iam = iam;
    this.uses = uses;
  }

  @Override
  public Optional<AccessKey> accessKey(String accessKeyId) {
    var found = keys.getIfPresent(accessKeyId);
    long revision = iam.directory().revision();
    if (found != null && found.revision() == revision) {
      return unexpired(found.value());
    }
    var key =
        configured
            .accessKey(accessKeyId)
            .map(one -> new KnownKey(bound(one), Optional.empty()))
            .or(() -> stored(accessKeyId).map(this::withExpiration));
    key.ifPresent(one -> keys.put(accessKeyId, new Known<>(revision, one)));
    return key.flatMap(this::unexpired);
  }

  private KnownKey withExpiration(AccessKey key) {
    var stored = iam.directory().accessKey(key.accessKeyId());
    return new KnownKey(key, stored.flatMap(row -> row.value().expiration()));
  }

  private Optional<AccessKey> unexpired(KnownKey known) {
    return known.expiration().isPresent() && iam.hasPassed(known.expiration().get())
        ? Optional.empty()
        : Optional.of(known.key());
  }

  /** A user of the configuration file can have the name of a deleted one of IAM. */
  private AccessKey bound(AccessKey key) {
    return new AccessKey(key.accessKeyId(), key.secret(), iam.principals().bound(key.principal()));
  }

  private Optional<AccessKey> stored(String accessKeyId) {
    var key = iam.directory().accessKey(accessKeyId).map(Stored::value);
    if (key.isEmpty()) {
      keys.invalidate(accessKeyId);
      if (!iam.directory().complete()) {
        throw new StoreException(Failure.UNAVAILABLE);
      }
      return Optional.empty();
    }
    return key.filter(one -> one.active())
        .flatMap(this::owner)
        .flatMap(
            owner ->
                iam.secret(key.get())
                    .map(
                        secret ->
                            new AccessKey(
                                accessKeyId,
                                secret,
                                owner,
                                Objects.requireNonNullElse(key.get().generation(), 0L))));
  }

  private Optional<Principal> owner(coffer.iam.record.AccessKey key) {
    if (rootKeyId(key.account()).filter(key.id()::equals).isPresent()) {
      return Optional.of(Principal.root(key.account()));
    }
    return iam.directory()
        .identity(Kind.USER, key.account(), key.user())
        .map(user -> iam.principals().user(user.value(), key));
  }

  /** Empty unless the account was created through the API, and still exists. */
  private Optional<String> rootKeyId(String account) {
    return iam.directory().accounts().existing(account).map(Account::rootKeyId);
  }

  /** The root user of an account of the API. */
  private Optional<Principal> root(String arn) {
    var parts = arn.split(":", 6);
    return parts.length < 6
        ? Optional.empty()
        : rootKeyId(parts[4])
            .map(key -> Principal.root(parts[4]))
            .filter(root -> root.arn().equals(arn));
  }

  @Override
  public Optional<Principal> principal(String arn) {
    return current(
        By.ARN,
        arn,
        () ->
            configured
                .principal(arn)
                .map(iam.principals()::bound)
                .or(() -> root(arn))
                .or(() -> identity(arn).map(iam.principals()::user)));
  }

  @Override
  public Optional<Principal> holder(String storedName) {
    return current(
        By.STORED_NAME,
        storedName,
        () ->
            principal(iam.directory().binding().shown(storedName))
                .filter(user -> user.namesOf(user.arn()).contains(storedName)));
  }

  @Override
  public boolean hasRole(String account, String name) {
    return iam.directory()
        .identity(Kind.ROLE, account, name)
        .filter(role -> role.value().name().equals(name))
        .isPresent();
  }

  @Override
  public boolean hasKey(Principal holder, Predicate<AccessKey> test) {
    var ids =
        holder.type() == Principal.Type.ROOT
            ? rootKeyId(holder.account()).stream().toList()
            : identity(holder.arn()).map(Identity::accessKeys).orElse(List.of());
    return configured.hasKey(holder, test)
        || ids.stream().flatMap(id -> accessKey(id).stream()).anyMatch(test);
  }

  /** A principal as it was put together before, or anew after a change of the directory. */
  private Optional<Principal> current(By by, String id, Supplier<Optional<Principal>> assembled) {
    var name = new Name(by, id);
    var found = principals.getIfPresent(name);
    long revision = iam.directory().revision();
    if (found != null && found.revision() == revision) {
      return Optional.of(found.value());
    }
    var principal = assembled.get();
    principal.ifPresent(one -> principals.put(name, new Known<>(revision, one)));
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
    var key = ticket.issuingKey();
    // A key expires without a change of the directory.
    if (key != null && accessKey(key.accessKeyId()).isEmpty()) {
      return Optional.empty();
    }
    return current(
        By.SESSION, ticket.accessKeyId(), () -> assembled(ticket).map(iam.principals()::bound));
  }

  private Optional<Principal> assembled(TemporaryTicket ticket) {
    var session = new SessionPrincipal(ticket, iam.principals());
    return switch (ticket.kind()) {
      case SESSION -> issuer(ticket).map(session::ofUser);
      case FEDERATION -> issuer(ticket).flatMap(session::federatedBy);
      case ROLE ->
          SignOnRole.of(ticket)
              .filter(this::hasAllPolicies)
              .or(() -> identity(ticket.issuerArn()))
              .filter(role -> role.id().equals(ticket.issuerId()) && hasItsKey(ticket))
              .flatMap(session::ofRole);
    };
  }

  private boolean hasItsKey(TemporaryTicket ticket) {
    var key = ticket.issuingKey();
    return key == null || accessKey(key.accessKeyId()).filter(key::isOf).isPresent();
  }

  /** IAM deletes a policy that only sessions have. Its denials would be gone, so these end. */
  private boolean hasAllPolicies(Identity role) {
    return role.grants().attached().stream()
        .allMatch(arn -> iam.directory().policy(arn).isPresent());
  }

  private Optional<Principal> issuer(TemporaryTicket ticket) {
    var key = ticket.issuingKey();
    var issuer =
        key == null
            ? principal(ticket.issuerArn())
            : accessKey(key.accessKeyId()).filter(key::isOf).map(AccessKey::principal);
    return issuer.filter(
        user ->
            user.arn().equals(ticket.issuerArn()) && user.principalId().equals(ticket.issuerId()));
  }

  @Override
  public void used(AccessKey key, String service) {
    if (key.principal().type() == Principal.Type.USER) {
      uses.used(key.accessKeyId(), service);
    }
  }
}
