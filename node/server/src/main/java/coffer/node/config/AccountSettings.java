package coffer.node.config;

import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.ConfiguredIdentities.User;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The accounts of the configuration file, with their users, keys and policies. */
final class AccountSettings {
  /** The names of all settings of accounts and users. */
  static final Set<String> NAMES =
      Set.of("id", "keys", "users", "name", "policies", "access-key-id", "secret-access-key");

  /** The limits of IAM; see its page "IAM and AWS STS quotas". */
  private static final Pattern USER_NAME = Pattern.compile("[A-Za-z0-9+=,.@_-]{1,64}");

  private static final Pattern ACCOUNT_ID = Pattern.compile("[0-9]{12}");
  private static final Pattern ACCESS_KEY_ID = Pattern.compile("[A-Za-z0-9_]{1,128}");

  private static final Pattern UNKNOWN_FIELD = Pattern.compile("^Unknown field (\\w+)");
  private static final Set<String> ELEMENTS =
      Set.of(
          "Version",
          "Id",
          "Statement",
          "Sid",
          "Effect",
          "Action",
          "NotAction",
          "Resource",
          "NotResource",
          "Condition");

  private AccountSettings() {}

  static Account account(Setting setting) {
    var account = Section.in(setting, Set.of("id", "keys", "users"));
    var id = id(account.require("id"));
    var users = account.list("users").stream().map(AccountSettings::user).toList();
    return new Account(id, credentials(account), users);
  }

  static String id(Setting setting) {
    return matching(setting, ACCOUNT_ID, "twelve digits, in quotes");
  }

  private static User user(Setting setting) {
    var user = Section.in(setting, Set.of("name", "keys", "policies"));
    var name =
        matching(
            user.require("name"),
            USER_NAME,
            "up to 64 letters, digits and +=,.@_-, for example alice");
    var policies = user.list("policies").stream().map(one -> policy(name, one)).toList();
    return new User(name, credentials(user), policies);
  }

  private static List<Credentials> credentials(Section of) {
    return of.list("keys").stream().map(AccountSettings::key).toList();
  }

  private static Credentials key(Setting setting) {
    var key = Section.in(setting, Set.of("access-key-id", "secret-access-key"));
    var id =
        matching(
            key.require("access-key-id"),
            ACCESS_KEY_ID,
            "at most 128 letters, digits and underscores");
    var secret = key.require("secret-access-key");
    if (secret.text().isEmpty()) {
      throw secret.invalid("a secret");
    }
    return new Credentials(id, secret.text());
  }

  private static String matching(Setting setting, Pattern pattern, String expected) {
    var text = setting.text();
    if (!pattern.matcher(text).matches()) {
      throw setting.invalid(expected);
    }
    return text;
  }

  /** Parses a policy, given as an object or as JSON text. */
  private static PolicyDocument policy(String user, Setting setting) {
    var json = setting.document();
    try {
      var document = PolicyDocument.parse(json);
      if (!document.namesNoPrincipals()) {
        throw new PolicySyntaxException("an identity policy must not have a principal");
      }
      return document;
    } catch (PolicySyntaxException wrong) {
      var message = String.valueOf(wrong.getMessage());
      var unknown = UNKNOWN_FIELD.matcher(message);
      var hint = unknown.find() ? NearestName.hint(unknown.group(1), ELEMENTS) : "";
      var place = setting.placeOf(message);
      throw new StartException(place + ": a policy of user " + user + ": " + message + hint);
    }
  }
}
