package coffer.node.cli;

import coffer.node.cli.account.AccountText;
import coffer.node.cli.account.ShownAccount;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer account}. */
@Command(
    name = "account",
    customSynopsis = {
      "coffer account (list | create NAME) [OPTIONS]",
      "       coffer account (show | suspend | resume | delete | new-key | quota | limit) ACCOUNT"
          + " [OPTIONS]"
    },
    description = {
      "Manages the accounts of a running store.",
      "  list      shows all accounts with their use, quotas and limits",
      "  create    makes an account, and prints its root access key",
      "  show      shows one account",
      "  suspend   refuses its credentials, and closes its buckets to everybody",
      "  resume    ends a suspension",
      "  delete    deletes a suspended account that owns no buckets, with its users and roles",
      "  new-key   replaces its root access key, and prints the new one",
      "  quota     sets how much its buckets may hold together",
      "  limit     sets how much it, or one of its users, may ask of each node in a second",
      "ACCOUNT is an ID or a name. The server and the operator's credentials are named as for the"
          + " AWS CLI."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class AccountCommand implements Runnable {
  private static final String NONE = "none";
  private static final Map<String, String> OPERATIONS =
      Map.of(
          "list", "ListAccounts",
          "create", "CreateAccount",
          "show", "GetAccount",
          "suspend", "SuspendAccount",
          "resume", "ResumeAccount",
          "delete", "DeleteAccount",
          "new-key", "ReplaceAccountRootKey",
          "quota", "UpdateAccountQuota",
          "limit", "UpdateAccountLimit");

  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--bytes",
      paramLabel = "SIZE",
      description = "quota: bytes stored; limit: bytes per second. For example 50GiB, or none")
  private @Nullable String bytes;

  @Option(names = "--objects", paramLabel = "N", description = "quota: objects stored, or none")
  private @Nullable String objects;

  @Option(
      names = "--requests",
      paramLabel = "N",
      description = "limit: requests per second, or none")
  private @Nullable String requests;

  @Option(names = "--user", paramLabel = "NAME", description = "limit: for this user alone")
  private @Nullable String user;

  @Option(names = "--json", description = "prints JSON")
  private boolean json;

  @Override
  public void run() {
    var action = words.isEmpty() ? "" : words.getFirst();
    var operation = OPERATIONS.get(action);
    if (operation == null) {
      throw new StartException(
          "coffer account needs list, create, show, suspend, resume, delete, new-key, quota or"
              + " limit");
    }
    var parameters = parameters(action);
    try (var client = SignedClient.ofProcess()) {
      if (action.equals("list")) {
        var all = list(client, operation);
        System.out.print(
            json ? StatusPage.json(Map.of("accounts", all)) + "\n" : AccountText.table(all));
        return;
      }
      var answer = client.query("iam", operation, parameters);
      if (action.equals("delete")) {
        System.out.println("coffer: account " + words.getLast() + " is deleted");
        return;
      }
      var secret = answer.child("AccessKey").flatMap(key -> key.childText("SecretAccessKey"));
      var account = ShownAccount.of(answer.child("Account").orElseThrow(), secret);
      System.out.print(json ? StatusPage.json(account) + "\n" : AccountText.of(account));
    }
  }

  private static List<ShownAccount> list(SignedClient client, String operation) {
    var all = new ArrayList<ShownAccount>();
    var parameters = new HashMap<>(Map.of("MaxItems", "1000"));
    Optional<String> marker;
    do {
      var page = client.query("iam", operation, parameters);
      page.child("Accounts").orElseThrow().children("member").stream()
          .map(account -> ShownAccount.of(account, Optional.empty()))
          .forEach(all::add);
      marker = page.childText("Marker");
      marker.ifPresent(next -> parameters.put("Marker", next));
    } while (marker.isPresent());
    return all;
  }

  private Map<String, String> parameters(String action) {
    boolean quota = action.equals("quota");
    boolean limit = action.equals("limit");
    require(bytes == null || quota || limit, "does not take --bytes");
    require(objects == null || quota, "does not take --objects");
    require(requests == null || limit, "does not take --requests");
    require(user == null || limit, "does not take --user");
    require(!json || !action.equals("delete"), "does not take --json");
    require(!quota || bytes != null || objects != null, "needs --bytes or --objects");
    require(!limit || bytes != null || requests != null, "needs --requests or --bytes");
    if (action.equals("list")) {
      require(words.size() == 1, "takes no account");
      return Map.of();
    }
    boolean create = action.equals("create");
    require(words.size() == 2, create ? "needs one name" : "needs the ID or name of one account");
    var parameters = new HashMap<String, String>();
    parameters.put(create ? "AccountName" : "AccountId", words.getLast());
    if (bytes != null) {
      parameters.put(
          limit ? "BytesPerSecond" : "Bytes", size(limit ? bytes.replaceFirst("/s$", "") : bytes));
    }
    if (objects != null) {
      parameters.put("Objects", count("--objects", objects));
    }
    if (requests != null) {
      parameters.put("RequestsPerSecond", count("--requests", requests));
    }
    if (user != null) {
      parameters.put("UserName", user);
    }
    return parameters;
  }

  private static String size(String text) {
    return text.equals(NONE) || text.matches("[0-9]+")
        ? text
        : Long.toString(Quantities.bytes("--bytes", text));
  }

  private static String count(String option, String text) {
    if (!text.equals(NONE) && !text.matches("[0-9]+")) {
      throw new StartException(option + " needs a whole number or none, not " + text);
    }
    return text;
  }

  private void require(boolean met, String otherwise) {
    if (!met) {
      throw new StartException("coffer account " + words.getFirst() + " " + otherwise);
    }
  }
}
