package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.AccessKey;
import coffer.iam.record.Account;
import coffer.iam.record.Account.State;
import coffer.iam.record.AccountQuota;
import coffer.iam.record.RateLimit;
import coffer.kms.ring.KeyRing.Write;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The operator's creation, listing and suspension of accounts, and their root access keys. */
final class TenantOperations {
  static final int ACCOUNTS_MAX = 5000;

  /** Begins with a letter, so that no name can be taken for an ID. */
  private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

  /** 40 characters in base64. */
  private static final int SECRET_BYTES = 30;

  private final IamEnvironment of;
  private final Tenants tenants;
  private final AccountDirectory accounts;

  private TenantOperations(IamEnvironment of) {
    this.of = of;
    this.accounts = of.directory().accounts();
    this.tenants = new Tenants(accounts);
  }

  static void add(List<IamOperation> table, IamEnvironment of) {
    var operations = new TenantOperations(of);
    var tenants = operations.tenants;
    table.add(tenants.aboutAll("CreateAccount", operations::create));
    table.add(tenants.aboutAll("ListAccounts", operations::list));
    table.add(tenants.aboutOne("GetAccount", operations::get));
    table.add(tenants.aboutOne("SuspendAccount", operations::suspend));
    table.add(tenants.aboutOne("ResumeAccount", operations::resume));
    table.add(tenants.aboutOne("ReplaceAccountRootKey", operations::replaceRootKey));
  }

  private Outcome create(IamCall call) {
    var name = call.parameters().required("AccountName", 63);
    if (!NAME.matcher(name).matches()) {
      throw IamParameters.violated(
          "AccountName",
          "Member must have lower case letters, digits and hyphens, begin with a letter and not"
              + " end with a hyphen");
    }
    if (accounts.named(name).isPresent()) {
      throw new IamException(
          Code.EntityAlreadyExists, "An account with the name " + name + " already exists.");
    }
    if (accounts.known().ids().size() >= ACCOUNTS_MAX) {
      throw IamEnvironment.quota("Accounts", ACCOUNTS_MAX);
    }
    var account =
        new Account(
            unusedId(),
            name,
            State.ACTIVE,
            of.now(),
            of.newId("AKIA", 20),
            AccountQuota.NONE,
            RateLimit.NONE,
            Map.of());
    return rootKeyCreation(account).and(accounts.creation(account));
  }

  private String unusedId() {
    String id;
    do {
      id = Long.toString(of.random().nextLong(100_000_000_000L, 1_000_000_000_000L));
    } while (accounts.find(id).isPresent());
    return id;
  }

  /** Makes the key that an account names, with the only answer that ever has its secret. */
  private Outcome rootKeyCreation(Account account) {
    var id = String.valueOf(account.rootKeyId());
    var bytes = new byte[SECRET_BYTES];
    of.random().nextBytes(bytes);
    var secret = Base64.getEncoder().encodeToString(bytes);
    var sealed = AccessKeyOperations.seal(of.rootKey(), id, secret);
    var key = new AccessKey(id, account.id(), "", true, sealed, of.now());
    return new Outcome(
        List.of(of.directory().keyTable().creation(key)),
        tenants
            .answer(account)
            .with(
                "AccessKey", new Fields().with("AccessKeyId", id).with("SecretAccessKey", secret)));
  }

  private Outcome replaceRootKey(IamCall call) {
    var stored = tenants.named(call);
    var old = stored.value().rootKeyId();
    if (old == null) {
      throw new IamException(
          Code.UnmodifiableEntity,
          "The root access keys of account %s are set in the configuration of the nodes."
              .formatted(stored.value().id()));
    }
    var account = stored.value().withRootKey(of.newId("AKIA", 20));
    var writes = new ArrayList<Write>();
    writes.add(accounts.change(stored, account));
    of.directory().accessKey(old).map(of.directory().keyTable()::removal).ifPresent(writes::add);
    return rootKeyCreation(account).and(writes);
  }

  private Outcome list(IamCall call) {
    var all =
        accounts.known().ids().stream()
            .sorted()
            .flatMap(id -> accounts.existing(id).stream())
            .toList();
    return Outcome.answer(
        Pages.add(new Fields(), "Accounts", call.parameters(), all, Account::id, tenants::shown));
  }

  private Outcome get(IamCall call) {
    return Outcome.answer(tenants.answer(tenants.named(call).value()));
  }

  private Outcome suspend(IamCall call) {
    var stored = tenants.named(call);
    if (stored.value().id().equals(accounts.operator())) {
      throw new IamException(
          Code.UnmodifiableEntity,
          "The operator's account cannot be suspended: nobody could resume it.");
    }
    return tenants.change(stored, stored.value().with(State.SUSPENDED));
  }

  private Outcome resume(IamCall call) {
    var stored = tenants.named(call);
    return tenants.change(stored, stored.value().with(State.ACTIVE));
  }
}
