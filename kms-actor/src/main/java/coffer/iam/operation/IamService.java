package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.IamDirectory;
import coffer.iam.directory.IamPrincipals;
import coffer.iam.record.AccessKey;
import coffer.kms.envelope.TamperedException;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.OptimisticWrites;
import coffer.kms.ring.RingQuota;
import coffer.kms.rootkey.RootKey;
import coffer.policy.PolicyDocument;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The IAM service of a region: performs the operations of its API on the replicated key ring. It
 * has no state except caches, so that all nodes serve the same identities.
 */
public final class IamService {
  private static final int ATTEMPTS_MAX = 12;

  private final OptimisticWrites writes;
  private final OptimisticWrites limitedWrites;
  private final IamDirectory directory;
  private final IamPrincipals principals;
  private final RootKey rootKey;
  private final IamAccess access;
  private final TenantDeletion deletion;
  private final Map<String, IamOperation> operations;
  private final Clock clock;
  private final IamHosts hosts;

  /**
   * @param rootKey seals secret access keys
   * @param rules refuses identity policies that could not be enforced as written, with
   *     PolicySyntaxException
   */
  public IamService(
      KeyRing ring,
      IamDirectory directory,
      RootKey rootKey,
      Consumer<PolicyDocument> rules,
      SecureRandom random,
      Clock clock,
      String region,
      IamHosts hosts) {
    this.hosts = hosts;
    this.writes =
        new OptimisticWrites(ring::write, ATTEMPTS_MAX, System::nanoTime, IamService::error);
    var quota = new RingQuota(ring, why -> new IamException(Code.LimitExceeded, why));
    this.limitedWrites =
        new OptimisticWrites(quota::write, ATTEMPTS_MAX, System::nanoTime, IamService::error);
    this.directory = directory;
    this.principals = new IamPrincipals(directory);
    this.rootKey = rootKey;
    this.clock = clock;
    this.access = new IamAccess(clock, region);
    this.deletion = new TenantDeletion(ring, directory);
    this.operations =
        table(new IamEnvironment(directory, principals, rootKey, rules, random, clock)).stream()
            .collect(Collectors.toUnmodifiableMap(IamOperation::name, Function.identity()));
  }

  private List<IamOperation> table(IamEnvironment of) {
    var table = new ArrayList<IamOperation>();
    IdentityOperations.add(table, of);
    RoleOperations.add(table, of);
    GrantOperations.add(table, of);
    AccessKeyOperations.add(table, of);
    table.add(KeyImport.operation(of, hosts.keyImport()));
    ManagedPolicyOperations.add(table, of);
    ProviderOperations.add(table, of);
    AccountOperations.add(table, of);
    TenantOperations.add(table, of);
    TenantLimitOperations.add(table, of);
    table.add(deletion.operation());
    EventTargetOperations.add(table, of);
    table.add(KeyDependentsOperation.of(of));
    AbsentOperations.add(table, of);
    SimulationOperations.add(table, of);
    return table;
  }

  /** The table of all operations. */
  public List<IamOperation> operations() {
    return List.copyOf(operations.values());
  }

  public Optional<IamOperation> operation(String name) {
    return Optional.ofNullable(operations.get(name));
  }

  public IamDirectory directory() {
    return directory;
  }

  public IamPrincipals principals() {
    return principals;
  }

  /**
   * Authorizes and performs a call. The answer comes once its changes are durable and effective on
   * this node. Fails with {@link IamException}.
   */
  public CompletionStage<Fields> perform(IamOperation operation, IamCall call) {
    if (operation.area() == IamOperation.Area.TARGETS) {
      authorize(operation, call);
      return hosts.targets().perform(operation.name(), call);
    }
    if (operation.area() == IamOperation.Area.KEYS) {
      authorize(operation, call);
      return hosts.dependents().list(call);
    }
    return operation.area() == IamOperation.Area.TENANTS && !operation.readOnly()
        ? changeAccount(operation, call)
        : run(operation, call);
  }

  private CompletionStage<Fields> changeAccount(IamOperation operation, IamCall call) {
    authorize(operation, call);
    var host = directory.accounts().host();
    CompletionStage<Void> enforceable =
        TenantLimitOperations.setsQuota(operation, call)
            ? host.requireExactQuota(new Tenants(directory.accounts()).id(call))
            : CompletableFuture.completedStage(null);
    return enforceable.thenCompose(
        _ ->
            operation.name().equals(TenantDeletion.NAME)
                ? deletion.perform(call, step -> run(operation, step))
                : run(operation, call));
  }

  private void authorize(IamOperation operation, IamCall call) {
    if (!directory.complete()) {
      throw new IamException(
          Code.ServiceUnavailable,
          "This node has just started and does not know all identities yet. Please try again.");
    }
    access.require(operation, call);
  }

  private CompletionStage<Fields> run(IamOperation operation, IamCall call) {
    return (operation.worksInFullAccount() ? writes : limitedWrites)
        .run(
            () -> {
              authorize(operation, call);
              return operation.decision().decide(call);
            },
            IamOperation.Outcome::writes)
        .thenApply(outcome -> outcome.answer());
  }

  private static IamException error(OptimisticWrites.Refusal refusal) {
    return switch (refusal) {
      case TOO_MANY_CONFLICTS ->
          new IamException(
              Code.ConcurrentModification,
              "The request was rejected because multiple requests to change this object were"
                  + " submitted simultaneously. Wait a few minutes and submit your request"
                  + " again.");
      case TOO_LATE ->
          new IamException(
              Code.ServiceUnavailable,
              "The request was delayed, and another has changed this object. Please try again.");
    };
  }

  /** Whether an {@linkplain AccessKey#expiration expiration} has been reached. */
  public boolean hasPassed(long millis) {
    return clock.millis() >= millis;
  }

  /** Decrypts the secret of an access key; empty if it was sealed under another root key. */
  public Optional<String> secret(AccessKey key) {
    try {
      var secret = rootKey.unwrap(AccessKey.purpose(key.id()), key.sealed());
      return Optional.of(new String(secret, StandardCharsets.UTF_8));
    } catch (TamperedException unreadable) {
      return Optional.empty();
    }
  }
}
