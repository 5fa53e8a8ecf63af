package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Decision;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.Account;
import coffer.iam.record.Account.State;
import coffer.iam.record.RateLimit;
import coffer.kms.ring.Stored;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the operator's operations on accounts share: who may call them, and how one is shown. */
record Tenants(AccountDirectory accounts) {
  IamOperation aboutAll(String name, Decision decision) {
    return new IamOperation(
        name,
        Area.TENANTS,
        call -> {
          requireOperator(call);
          return Target.ACCOUNT;
        },
        decision);
  }

  IamOperation aboutOne(String name, Decision decision) {
    return new IamOperation(
        name,
        Area.TENANTS,
        call -> {
          requireOperator(call);
          var arn = "arn:aws:organizations::" + accounts.operator() + ":account/" + id(call);
          return Target.of(arn, Map.of());
        },
        decision);
  }

  /** No policy can give this to another account. */
  private void requireOperator(IamCall call) {
    if (!call.account().equals(accounts.operator())) {
      throw new IamException(
          Code.AccessDenied,
          "User: %s is not authorized to manage accounts: only the operator's account is."
              .formatted(call.caller().arn()));
    }
  }

  /** The ID of the account that a call names by its ID or its name; it need not exist. */
  String id(IamCall call) {
    var given = call.parameters().name("AccountId", 63);
    return accounts.named(given).orElse(given);
  }

  /** The account that a call names. */
  Stored<Account> named(IamCall call) {
    var id = id(call);
    return accounts
        .find(id)
        .filter(found -> found.value().state() != State.DELETED)
        .orElseThrow(
            () -> new IamException(Code.NoSuchEntity, "The account " + id + " cannot be found."));
  }

  /** Writes even what seems unchanged, so that a node whose rows are behind finds out. */
  Outcome change(Stored<Account> was, Account now) {
    return new Outcome(List.of(accounts.change(was, now)), answer(now));
  }

  Fields answer(Account account) {
    return new Fields().with("Account", shown(account));
  }

  Fields shown(Account account) {
    boolean created = account.rootKeyId() != null;
    var users =
        new TreeMap<>(account.userLimits())
            .entrySet().stream()
                .map(user -> with(new Fields().with("UserName", user.getKey()), user.getValue()))
                .toList();
    return new Fields()
        .with("AccountId", account.id())
        .with("AccountName", created ? account.name() : null)
        .with("Status", account.state() == State.ACTIVE ? "Active" : "Suspended")
        .with("Origin", origin(account))
        .with("CreateDate", created ? Instant.ofEpochMilli(account.createdMillis()) : null)
        .with("RootAccessKeyId", account.rootKeyId())
        .with(
            "Quota",
            new Fields()
                .with("Bytes", account.quota().bytes())
                .with("Objects", account.quota().objects()))
        .with(
            "Use",
            accounts
                .use(account.id())
                .map(use -> new Fields().with("Bytes", use.bytes()).with("Objects", use.objects())))
        .with("Limit", with(new Fields(), account.limit()))
        .with("UserLimits", users);
  }

  private String origin(Account account) {
    if (account.id().equals(accounts.operator())) {
      return "Operator";
    }
    return account.rootKeyId() == null ? "Configuration" : "API";
  }

  private static Fields with(Fields shown, RateLimit limit) {
    return shown.with("RequestsPerSecond", limit.requests()).with("BytesPerSecond", limit.bytes());
  }
}
