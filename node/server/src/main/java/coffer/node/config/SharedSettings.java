package coffer.node.config;

import coffer.http.auth.oidc.ClientRegistration;
import coffer.http.iam.SignOnSettings;
import coffer.policy.PolicyDocument;
import coffer.store.bucket.Buckets;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.ConfiguredIdentities.User;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that all nodes of a cluster should have in common. The setting {@code strict} is not
 * among them, since it has conditions of its own. Pure.
 */
public final class SharedSettings {
  /**
   * With another region, a node does not find the KMS keys of stored objects. With another account,
   * its root user owns none of the buckets and keys.
   */
  public static final List<String> ESSENTIAL = List.of("region", "account");

  private SharedSettings() {}

  /** The values of the {@link #ESSENTIAL} settings, which are no secrets. */
  public static Map<String, String> essential(NodeConfiguration settings) {
    return Map.of("region", settings.region(), "account", settings.account());
  }

  /**
   * By name, a text that is the same for equal values in any order. The texts contain secrets.
   * Nodes of different releases compare them, so their form must not change.
   */
  public static Map<String, String> of(NodeConfiguration settings, Credentials root) {
    var endpoint = settings.endpoint();
    var clients = settings.clients();
    var values = new HashMap<>(essential(settings));
    values.put("root credentials", key(root));
    values.put("accounts", unordered(settings.accounts().stream().map(SharedSettings::account)));
    values.put("sign-on", clients.signOn().map(SharedSettings::signOn).orElse(""));
    values.put("region-aliases", unordered(endpoint.regionAliases().names().stream()));
    values.put("s3", settings.s3() ? "" : "off");
    values.put("strict-sessions", settings.strictSessions() ? "on" : "");
    values.put("new-buckets-unblocked", flag(settings.newBucketsUnblocked()));
    values.put("new-bucket-ownership", settings.newBucketOwnership().name());
    values.put("kms-requires-sigv4", flag(clients.kmsRequiresSigV4()));
    values.put("kms-parts-require-decrypt", flag(clients.kmsPartsRequireDecrypt()));
    int buckets = endpoint.bucketsPerAccount();
    values.put(
        EndpointSettings.BUCKETS,
        buckets == Buckets.PER_ACCOUNT_DEFAULT ? "" : Integer.toString(buckets));
    values.put("min-redundancy", Integer.toString(settings.upkeep().minRedundancy()));
    values.put("repair.out-after", settings.upkeep().outAfter().toString());
    values.put("lifecycle.day", settings.lifecycle().day().toString());
    values.put(
        "monitoring.require-authentication",
        clients.monitoring().requireAuthentication() ? "on" : "");
    // What is not set is left out, which keeps the reports of the nodes short.
    values.values().removeIf(String::isEmpty);
    return values;
  }

  private static String flag(Optional<Boolean> value) {
    return value.map(String::valueOf).orElse("");
  }

  private static String key(Credentials key) {
    return fields(key.accessKeyId(), key.secret());
  }

  private static String account(Account account) {
    return fields(
        account.id(),
        unordered(account.rootKeys().stream().map(SharedSettings::key)),
        unordered(account.users().stream().map(SharedSettings::user)));
  }

  private static String user(User user) {
    return fields(
        user.name(),
        unordered(user.keys().stream().map(SharedSettings::key)),
        unordered(user.policies().stream().map(PolicyDocument::json)));
  }

  private static String signOn(SignOnSettings signOn) {
    var mapping = signOn.mapping();
    return fields(
        signOn.name(),
        client(signOn.client()),
        signOn.deviceClient().map(SharedSettings::client).orElse(""),
        unordered(signOn.scopes().stream()),
        Boolean.toString(signOn.offlineAccess()),
        mapping.groupsClaim(),
        unordered(
            mapping.groups().entrySet().stream()
                .map(group -> fields(group.getKey(), unordered(group.getValue().stream())))),
        mapping.policyClaim(),
        unordered(mapping.policies().stream()),
        unordered(signOn.roles().stream()),
        signOn.duration().toString());
  }

  private static String client(ClientRegistration client) {
    return fields(client.issuer(), client.clientId(), client.secret().orElse(""));
  }

  private static String unordered(Stream<String> texts) {
    return fields(texts.sorted().toArray(String[]::new));
  }

  /** Each text follows its length, so that no two lists give the same result. */
  private static String fields(String... texts) {
    return Stream.of(texts).map(text -> text.length() + ":" + text).collect(Collectors.joining());
  }
}
