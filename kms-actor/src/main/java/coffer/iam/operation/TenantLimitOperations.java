package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.AccountQuota;
import coffer.iam.record.Identity.Kind;
import coffer.iam.record.RateLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operator's quotas and rate limits for accounts. A number that a call leaves out stays as it
 * is, and {@code none} removes it.
 */
record TenantLimitOperations(IamEnvironment of, Tenants tenants) {
  static final int USER_LIMITS_MAX = 1000;

  private static final String QUOTA = "UpdateAccountQuota";

  /** A slower body would run into the server's timeouts. */
  private static final long BYTES_PER_SECOND_MIN = 64 * 1024;

  /** The largest number that every reader of JSON takes exactly. */
  private static final long NUMBER_MAX = (1L << 53) - 1;

  static void add(List<IamOperation> table, IamEnvironment of) {
    var tenants = new Tenants(of.directory().accounts());
    var operations = new TenantLimitOperations(of, tenants);
    table.add(tenants.aboutOne(QUOTA, operations::quota));
    table.add(tenants.aboutOne("UpdateAccountLimit", operations::limit));
  }

  /** Whether the call gives an account a quota, and does not just remove one. */
  static boolean setsQuota(IamOperation operation, IamCall call) {
    return operation.name().equals(QUOTA)
        && Stream.of("Bytes", "Objects")
            .anyMatch(name -> number(call.parameters(), name, 0, null) != null);
  }

  private Outcome quota(IamCall call) {
    var given = call.parameters();
    requireOneOf(given, "Bytes", "Objects");
    var stored = tenants.named(call);
    var was = stored.value().quota();
    var now =
        new AccountQuota(
            number(given, "Bytes", 0, was.bytes()), number(given, "Objects", 0, was.objects()));
    return tenants.change(stored, stored.value().with(now));
  }

  private Outcome limit(IamCall call) {
    var given = call.parameters();
    requireOneOf(given, "RequestsPerSecond", "BytesPerSecond");
    var stored = tenants.named(call);
    var account = stored.value();
    var user = given.optionalName("UserName", IamEnvironment.NAME_CHARS_MAX);
    if (user.isEmpty()) {
      return tenants.change(stored, account.with(changed(account.limit(), given)));
    }
    var name = user.get().toLowerCase(Locale.ROOT);
    var limits = new HashMap<>(account.userLimits());
    if (!limits.containsKey(name)) {
      var unused = of.identity(Kind.USER, account.id(), user.get());
    }
    limits.put(name, changed(limits.getOrDefault(name, RateLimit.NONE), given));
    limits.remove(name, RateLimit.NONE);
    if (limits.size() > USER_LIMITS_MAX) {
      throw IamEnvironment.quota("UserLimitsPerAccount", USER_LIMITS_MAX);
    }
    return tenants.change(stored, account.withUserLimits(limits));
  }

  private static RateLimit changed(RateLimit was, IamParameters given) {
    return new RateLimit(
        number(given, "RequestsPerSecond", 1, was.requests()),
        number(given, "BytesPerSecond", BYTES_PER_SECOND_MIN, was.bytes()));
  }

  private static void requireOneOf(IamParameters given, String one, String other) {
    if (!given.has(one) && !given.has(other)) {
      throw new IamException(Code.ValidationError, "Must specify " + one + " or " + other + ".");
    }
  }

  private static @Nullable Long number(
      IamParameters given, String name, long min, @Nullable Long was) {
    if (!given.has(name)) {
      return was;
    }
    var text = given.required(name, 64);
    if (text.equals("none")) {
      return null;
    }
    long number = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    if (number < min || number > NUMBER_MAX) {
      throw IamParameters.violated(
          name, "Member must be none or an integer from " + min + " to " + NUMBER_MAX);
    }
    return number;
  }
}
