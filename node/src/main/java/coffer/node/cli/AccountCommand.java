package coffer.node.cli;

import coffer.node.cli.account.AccountText;
import coffer.node.cli.account.ShownAccount;
import coffer.node.cli.option.StoreOptions;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer account}. */
@Command(
    name = "account",
    description = "Manages the accounts of a running store.",
    subcommands = {
      AccountCommand.ListAccounts.class,
      AccountCommand.Create.class,
      AccountCommand.Show.class,
      AccountCommand.Suspend.class,
      AccountCommand.Resume.class,
      AccountCommand.Delete.class,
      AccountCommand.NewKey.class,
      AccountCommand.Quota.class,
      AccountCommand.Limit.class
    })
final class AccountCommand {
  private static final String NONE = "none";

  @Command(name = "list", description = "Shows all accounts with their use, quotas and limits.")
  static final class ListAccounts implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      var all = new ArrayList<ShownAccount>();
      var parameters = new HashMap<>(Map.of("MaxItems", "1000"));
      try (var client = store.awsFirst().admin()) {
        Optional<String> marker;
        do {
          var page = client.iam("ListAccounts", parameters);
          page.child("Accounts").orElseThrow().children("member").stream()
              .map(account -> ShownAccount.of(account, Optional.empty()))
              .forEach(all::add);
          marker = page.childText("Marker");
          marker.ifPresent(next -> parameters.put("Marker", next));
        } while (marker.isPresent());
      }
      store.print(Map.of("accounts", all), () -> AccountText.table(all));
      requireUse(all);
    }
  }

  @Command(name = "create", description = "Makes an account, and prints its root access key.")
  static final class Create implements Runnable {
    @Parameters(paramLabel = "NAME", description = "the name of the new account")
    private String name = "";

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      try (var client = store.awsFirst().admin()) {
        print(store, client.iam("CreateAccount", Map.of("AccountName", name)));
      }
    }
  }

  private static void requireUse(List<ShownAccount> shown) {
    if (shown.stream().anyMatch(account -> account.use() == null)) {
      throw new StartException(
          "the use is unknown, since a zone does not answer or is still counting: see coffer"
              + " status");
    }
  }

  /** A verb for one account that exists. */
  abstract static class OfAccount implements Runnable {
    @Parameters(paramLabel = "ACCOUNT", description = "its ID or name")
    String account = "";

    @Mixin StoreOptions store = new StoreOptions();

    final XmlElement call(String operation, Map<String, String> settings) {
      var parameters = new HashMap<>(settings);
      parameters.put("AccountId", account);
      try (var client = store.awsFirst().admin()) {
        return client.iam(operation, parameters);
      }
    }
  }

  @Command(name = "show", description = "Shows one account.")
  static final class Show extends OfAccount {
    @Override
    public void run() {
      var answer = call("GetAccount", Map.of());
      print(store, answer);
      requireUse(List.of(ShownAccount.of(answer.child("Account").orElseThrow(), Optional.empty())));
    }
  }

  @Command(
      name = "suspend",
      description = "Refuses an account's credentials, and closes its buckets to everybody.")
  static final class Suspend extends OfAccount {
    @Override
    public void run() {
      print(store, call("SuspendAccount", Map.of()));
    }
  }

  @Command(name = "resume", description = "Ends the suspension of an account.")
  static final class Resume extends OfAccount {
    @Override
    public void run() {
      print(store, call("ResumeAccount", Map.of()));
    }
  }

  @Command(
      name = "new-key",
      description = "Replaces an account's root access key, and prints the new one.")
  static final class NewKey extends OfAccount {
    @Override
    public void run() {
      print(store, call("ReplaceAccountRootKey", Map.of()));
    }
  }

  @Command(
      name = "delete",
      description = "Deletes a suspended account that owns no buckets, with its users and roles.")
  static final class Delete extends OfAccount {
    @Override
    public void run() {
      call("DeleteAccount", Map.of());
      store.confirm(Map.of("deleted", account), "account " + account + " is deleted");
    }
  }

  @Command(name = "quota", description = "Sets how much an account's buckets may hold together.")
  static final class Quota extends OfAccount {
    @Mixin private QuotaCommand.Limits limits = new QuotaCommand.Limits();

    @Override
    public void run() {
      var given = limits.given("coffer account quota");
      var settings = new HashMap<String, String>();
      given.forEach((name, limit) -> settings.put(name, text(limit)));
      print(store, call("UpdateAccountQuota", settings));
    }
  }

  @Command(
      name = "limit",
      description =
          "Sets how much an account, or one of its users, may ask of each node in a second.")
  static final class Limit extends OfAccount {
    @Option(names = "--requests", paramLabel = "N", description = "requests per second, or none")
    private @Nullable String requests;

    @Option(
        names = "--bytes",
        paramLabel = "SIZE",
        description = "bytes per second, for example 50MiB, or none")
    private @Nullable String bytes;

    @Option(names = "--user", paramLabel = "NAME", description = "for this user alone")
    private @Nullable String user;

    @Override
    public void run() {
      var settings = new HashMap<String, String>();
      if (bytes != null) {
        var size = bytes.replaceFirst("/s$", "");
        settings.put("BytesPerSecond", text(Quantities.byteLimit("--bytes", size)));
      }
      if (requests != null) {
        var count = requests.replaceFirst("/s$", "");
        settings.put("RequestsPerSecond", text(Quantities.countLimit("--requests", count)));
      }
      if (settings.isEmpty()) {
        throw new StartException("coffer account limit needs --requests or --bytes");
      }
      if (user != null) {
        settings.put("UserName", user);
      }
      print(store, call("UpdateAccountLimit", settings));
    }
  }

  private static String text(OptionalLong limit) {
    return limit.isPresent() ? Long.toString(limit.getAsLong()) : NONE;
  }

  private static void print(StoreOptions store, XmlElement answer) {
    var secret = answer.child("AccessKey").flatMap(key -> key.childText("SecretAccessKey"));
    var account = ShownAccount.of(answer.child("Account").orElseThrow(), secret);
    store.print(account, () -> AccountText.of(account));
  }
}
