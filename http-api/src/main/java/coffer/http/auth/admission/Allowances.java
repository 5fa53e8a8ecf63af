package coffer.http.auth.admission;

import coffer.http.error.S3Exception;
import coffer.iam.directory.KnownAccounts;
import coffer.iam.record.RateLimit;
import coffer.policy.Principal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The allowances of all that have a limit, as of one state of the accounts.
 *
 * @param byHolder under the ID of an account, that ID and {@code /user}, or {@link #UNSIGNED} and
 *     that ID
 * @param refused counts the refusals of each account
 */
record Allowances(
    KnownAccounts accounts,
    Map<String, Allowance> byHolder,
    LongSupplier nanoTime,
    Map<String, Long> refused) {
  private static final String UNSIGNED = "unsigned/";

  /** Those for a later state. What was drawn stays drawn, and bodies under way follow a change. */
  Allowances next(KnownAccounts now) {
    var next = new HashMap<String, Allowance>();
    for (var account : now.restricted().values()) {
      var id = account.id();
      carry(next, id, "Account " + id, account.limit());
      carry(next, UNSIGNED + id, "Unsigned access to this bucket's account", account.limit());
      account
          .userLimits()
          .forEach((user, limit) -> carry(next, id + "/" + user, "User " + user, limit));
    }
    byHolder.forEach(
        (holder, allowance) -> {
          if (!next.containsKey(holder)) {
            allowance.set(RateLimit.NONE);
          }
        });
    return new Allowances(now, next, nanoTime, refused);
  }

  private void carry(Map<String, Allowance> next, String holder, String shown, RateLimit limit) {
    if (!limit.equals(RateLimit.NONE)) {
      var allowance = byHolder.getOrDefault(holder, new Allowance(shown, nanoTime.getAsLong()));
      allowance.set(limit);
      next.put(holder, allowance);
    }
  }

  Meter of(Principal caller) {
    var account = accounts.restricted().get(caller.account());
    if (account == null) {
      return Meter.FREE;
    }
    return account.userLimits().isEmpty()
        ? meter(account.id(), List.of(account.id()))
        : meter(account.id(), List.of(account.id() + "/" + userOf(caller), account.id()));
  }

  /** Apart from the account's own, which anybody could otherwise use up. */
  Meter ofUnsigned(String owner) {
    return meter(owner, List.of(UNSIGNED + owner));
  }

  private Meter meter(String account, List<String> holders) {
    var found = new ArrayList<Allowance>(2);
    for (var holder : holders) {
      var allowance = byHolder.get(holder);
      if (allowance != null) {
        found.add(allowance);
      }
    }
    return found.isEmpty() ? Meter.FREE : new Meter(found, nanoTime, why -> refusal(account, why));
  }

  private S3Exception refusal(String account, String why) {
    refused.merge(account, 1L, Long::sum);
    return RateRefusal.of(account, why);
  }

  /** The user that signed, or that asked for the temporary credentials; empty if none did. */
  private static String userOf(Principal caller) {
    var arn = caller.session().map(Principal.TemporarySession::issuerArn).orElse(caller.arn());
    return arn.startsWith("arn:aws:iam::" + caller.account() + ":user/")
        ? arn.substring(arn.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT)
        : "";
  }
}
