package coffer.node.config;

import coffer.http.auth.oidc.ClientRegistration;
import coffer.http.iam.PolicyMapping;
import coffer.http.iam.SignOnSettings;
import coffer.kms.rootkey.RootKeyException;
import coffer.node.config.seal.Secret;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The group {@code sign-on} of the configuration file. */
final class SignOnSection {
  static final String GROUP = "sign-on";
  static final Set<String> NAMES =
      Set.of(
          "issuer",
          ServiceUrl.ALLOW_HTTP,
          "client-id",
          "client-secret-file",
          "device-client-id",
          "device-client-secret-file",
          "name",
          "scopes",
          "offline-access",
          "groups-claim",
          "groups",
          "policy-claim",
          "policies",
          "roles",
          "session-duration");

  /** IAM allows commas too, but here they would be a list that lacks its brackets. */
  private static final String NAME = "[\\w+=.@-]{1,128}";

  private SignOnSection() {}

  /**
   * Returns the settings. The provider is not contacted yet.
   *
   * @param account that of the root credentials
   * @throws StartException for invalid settings
   */
  static SignOnSettings settings(Setting group, String account) {
    var section = Section.in(group, NAMES);
    var named = section.require("issuer");
    var issuer = ServiceUrl.requireEncrypted(issuer(named), named, section);
    var client = client(section, "", issuer);
    var deviceClient =
        section
            .find("device-client-id")
            .or(() -> section.find("device-client-secret-file"))
            .map(_ -> client(section, "device-", issuer));
    var mapping =
        new PolicyMapping(
            section.find("groups-claim").map(SignOnSection::text).orElse("groups"),
            section.find("groups").map(SignOnSection::groups).orElse(Map.of()),
            section.find("policy-claim").map(SignOnSection::text).orElse("policy"),
            section.find("policies").map(SignOnSection::policies).orElse(List.of()));
    var roles = section.list("roles").stream().map(role -> role(role, account)).distinct().toList();
    if (mapping.groups().isEmpty() && mapping.policies().isEmpty() && roles.isEmpty()) {
      throw group.invalid("groups, policies or roles in it: without them nobody has access");
    }
    var scopes =
        section
            .find("scopes")
            .map(list -> list.list().stream().map(SignOnSection::scope))
            .orElseGet(() -> Stream.of("profile"));
    return new SignOnSettings(
        section.find("name").map(SignOnSection::text).orElse(issuer.getHost()),
        client,
        deviceClient,
        Stream.concat(Stream.of("openid"), scopes).distinct().toList(),
        section.find("offline-access").map(Setting::flag).orElse(true),
        account,
        mapping,
        roles,
        section.find("session-duration").map(SignOnSection::duration).orElse(Duration.ofHours(8)));
  }

  private static ClientRegistration client(Section section, String prefix, URI issuer) {
    return new ClientRegistration(
        issuer.toString(),
        text(section.require(prefix + "client-id")),
        section.find(prefix + "client-secret-file").map(SignOnSection::secret));
  }

  private static URI issuer(Setting setting) {
    try {
      var url = URI.create(setting.text());
      if (url.getHost() != null
          && url.getRawQuery() == null
          && url.getRawFragment() == null
          && url.getRawUserInfo() == null
          && !url.getRawPath().contains("/.well-known")
          && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
        return url;
      }
    } catch (IllegalArgumentException malformed) {
      // Reported below.
    }
    throw setting.invalid(
        "the provider's URL without /.well-known, for example"
            + " \"https://id.example.com/realms/main\"");
  }

  private static String secret(Setting file) {
    try {
      return Secret.in(file.path().toAbsolutePath()).read();
    } catch (RootKeyException unusable) {
      throw new StartException(file.place() + ": " + file.name() + ": " + unusable.getMessage());
    }
  }

  private static Map<String, List<String>> groups(Setting setting) {
    if (!(setting.value() instanceof ConfigObject object)) {
      throw setting.invalid("the policies of each group, as in { admins = AdministratorAccess }");
    }
    var groups = new HashMap<String, List<String>>();
    object.forEach(
        (name, value) -> {
          var group = new Setting(setting.name() + "." + name, value);
          if (value instanceof ConfigObject) {
            throw group.invalid("policy names; put a group's name in quotes if it has a dot");
          }
          groups.put(name, policies(group));
        });
    return groups;
  }

  /** One name, or a list. */
  private static List<String> policies(Setting setting) {
    var names = setting.value() instanceof ConfigList ? setting.list() : List.of(setting);
    return names.stream().map(one -> matching(one, NAME, "the name of a policy")).toList();
  }

  private static String role(Setting setting, String account) {
    var pattern = "(arn:aws:iam::[0-9]{12}:role/)?([!-9;-~]+/)?" + NAME;
    var role = matching(setting, pattern, "the name or ARN of a role");
    return role.startsWith("arn:") ? role : "arn:aws:iam::" + account + ":role/" + role;
  }

  private static String scope(Setting setting) {
    return matching(setting, "[!-~]+", "one scope, such as profile");
  }

  private static String text(Setting setting) {
    return matching(setting, "\\S.{0,254}", "a string of up to 255 characters");
  }

  private static String matching(Setting setting, String pattern, String expected) {
    if (!setting.text().matches(pattern)) {
      throw setting.invalid(expected);
    }
    return setting.text();
  }

  private static Duration duration(Setting setting) {
    var duration = setting.duration();
    if (duration.toMinutes() < 15 || duration.compareTo(Duration.ofHours(12)) > 0) {
      throw setting.invalid("a duration from 15m to 12h");
    }
    return duration;
  }
}
