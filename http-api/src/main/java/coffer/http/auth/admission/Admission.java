package coffer.http.auth.admission;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.iam.directory.KnownAccounts;
import coffer.metrics.Metrics;
import coffer.policy.Principal;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The decision whether this node serves an account now. While nothing is suspended or limited, it
 * costs a request two comparisons. Thread-safe.
 */
public final class Admission {
  private static final KnownAccounts NOBODY = new KnownAccounts(Set.of(), Map.of(), Map.of());

  /** Refuses nobody. */
  public static final Admission OPEN = new Admission(() -> NOBODY, "", System::nanoTime);

  private final Supplier<KnownAccounts> accounts;
  private final String operator;
  private final Map<String, Long> limited = new ConcurrentHashMap<>();
  private final Map<String, Long> suspended = new ConcurrentHashMap<>();
  private volatile Allowances allowances;

  /**
   * @param accounts returns the same object until one has changed
   * @param operator the account that manages the others
   */
  public Admission(Supplier<KnownAccounts> accounts, String operator, LongSupplier nanoTime) {
    this.accounts = accounts;
    this.operator = operator;
    this.allowances = new Allowances(NOBODY, Map.of(), nanoTime, limited);
  }

  public void register(Metrics metrics) {
    metrics.counter(
        "coffer_rate_limited_total",
        "Requests refused by a rate limit of an account or of one of its users.",
        "account",
        () -> limited);
    metrics.counter(
        "coffer_suspended_refusals_total",
        "Requests refused because their account, or that of their bucket or queue, is suspended.",
        "account",
        () -> suspended);
  }

  private Allowances current() {
    var last = allowances;
    return last.accounts() == accounts.get() ? last : renewed();
  }

  private synchronized Allowances renewed() {
    var now = accounts.get();
    if (allowances.accounts() != now) {
      allowances = allowances.next(now);
    }
    return allowances;
  }

  /** Whether no account is suspended or limited. */
  public boolean isOpen() {
    return current().accounts().restricted().isEmpty();
  }

  /** Whether any account or user has a rate limit. */
  public boolean hasLimits() {
    return !current().byHolder().isEmpty();
  }

  /**
   * Counts a request whose signature is verified. Fails with AccountProblem or SlowDown. The
   * operator's calls of IAM are free, so that a limit can always be lifted.
   *
   * @param service that the request is signed for
   */
  public void admit(Principal caller, String service) {
    var now = current();
    var account = caller.account();
    if (!now.accounts().restricted().containsKey(account)) {
      return;
    }
    if (!now.accounts().isActive(account)) {
      suspended.merge(account, 1L, Long::sum);
      throw new S3Exception(
          S3Error.AccountProblem,
          "Account " + account + " is suspended. Ask the operator of this store.");
    }
    if (!((service.equals("iam") || service.equals("coffer")) && account.equals(operator))) {
      now.of(caller).takeRequest();
    }
  }

  /** Counts a request without a signature to a bucket of an account. Fails with SlowDown. */
  public Meter admitUnsigned(String owner) {
    var meter = current().ofUnsigned(owner);
    meter.takeRequest();
    return meter;
  }

  /** What charges a caller for its bodies. */
  public Meter meter(Principal caller) {
    return current().of(caller);
  }

  /** Whether an account is not suspended. */
  public boolean serves(String account) {
    return current().accounts().isActive(account);
  }

  /** Whether the owner of what a request addresses is suspended; counts the refusal. */
  public boolean refusesOwner(String owner) {
    boolean refused = !serves(owner);
    if (refused) {
      suspended.merge(owner, 1L, Long::sum);
    }
    return refused;
  }

  /** Fails with AllAccessDisabled if the owner of a bucket is suspended. */
  public void requireActiveOwner(String owner) {
    if (refusesOwner(owner)) {
      throw new S3Exception(S3Error.AllAccessDisabled);
    }
  }
}
