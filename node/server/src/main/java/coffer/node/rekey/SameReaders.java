package coffer.node.rekey;

import coffer.iam.record.AccessKey;
import coffer.iam.record.Identity;
import coffer.iam.record.ManagedPolicy;
import coffer.kms.grant.GrantConstraints;
import coffer.kms.grant.GrantTable;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.RowCodec;
import coffer.policy.PolicyComparison;
import coffer.policy.PolicyDocument;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that moving objects from one key to another neither admits nor shuts out a reader.
 *
 * @param configuredPolicies the policies of the users in the configuration file, by user
 */
public record SameReaders(KeyRing ring, Map<String, List<PolicyDocument>> configuredPolicies) {
  private static final RowCodec<Identity> IDENTITIES = new RowCodec<>(Identity.class);
  private static final RowCodec<ManagedPolicy> POLICIES = new RowCodec<>(ManagedPolicy.class);
  private static final RowCodec<AccessKey> ACCESS_KEYS = new RowCodec<>(AccessKey.class);

  private record HeldPolicy(String holder, PolicyDocument policy) {
    HeldPolicy(String holder, String json) {
      this(holder, PolicyDocument.parse(json));
    }
  }

  private record Reader(String grantee, GrantConstraints constraints) {}

  /** Returns the first thing that may tell the keys apart when a caller decrypts. */
  Optional<String> difference(KeyRecord from, KeyRecord to) {
    if (!from.account().equals(to.account())) {
      return Optional.of("the keys belong to different accounts");
    }
    var comparison =
        new PolicyComparison("kms:Decrypt", from.arn(), to.arn(), differingKeys(from, to));
    if (!comparison.alike(PolicyDocument.parse(from.policy()), PolicyDocument.parse(to.policy()))) {
      return Optional.of("the key policies differ for kms:Decrypt");
    }
    if (!grantees(from).equals(grantees(to))) {
      return Optional.of("the grants of the keys differ for Decrypt");
    }
    return identityPolicies()
        .filter(held -> !comparison.alike(held.policy(), held.policy()))
        .findFirst()
        .map(held -> "a policy treats the keys differently for kms:Decrypt: see " + held.holder());
  }

  private Set<String> differingKeys(KeyRecord from, KeyRecord to) {
    var keys = new HashSet<String>();
    if (!from.tags().equals(to.tags())) {
      keys.add("aws:resourcetag/");
    }
    if (!from.origin().equals(to.origin())) {
      keys.add("kms:keyorigin");
    }
    if (from.multiRegion() != to.multiRegion()) {
      keys.add("kms:multiregion");
    }
    var table = new KeyTable(ring);
    if (!table.aliases(from).isEmpty() || !table.aliases(to).isEmpty()) {
      keys.add("kms:resourcealiases");
    }
    return keys;
  }

  private Set<Reader> grantees(KeyRecord key) {
    return new GrantTable(ring)
        .page(GrantTable.OfKey.of(key), Optional.empty(), "", GrantTable.GRANTS_OF_KEY_MAX).stream()
            .filter(grant -> grant.operations().contains("Decrypt"))
            .map(grant -> new Reader(grant.grantee(), grant.constraints()))
            .collect(Collectors.toSet());
  }

  /** Those of all accounts, since a key's policy can delegate to any of them. */
  private Stream<HeldPolicy> identityPolicies() {
    var configured =
        configuredPolicies.entrySet().stream()
            .flatMap(
                user ->
                    user.getValue().stream().map(policy -> new HeldPolicy(user.getKey(), policy)));
    var ofAccessKeys =
        ring.scan("iam-key/").stream()
            .map(row -> ACCESS_KEYS.decode(row.value()))
            .flatMap(
                key ->
                    key.policy().stream()
                        .map(json -> new HeldPolicy("access key " + key.id(), json)));
    return Stream.concat(
        Stream.concat(configured, ofAccessKeys),
        ring.scan("iam/").stream().flatMap(SameReaders::policiesIn));
  }

  private static Stream<HeldPolicy> policiesIn(KeyRing.Row row) {
    return switch (row.id().split("/", -1)[2]) {
      case "user", "group", "role" -> {
        var identity = IDENTITIES.decode(row.value());
        yield identity.grants().inline().values().stream()
            .map(json -> new HeldPolicy(identity.arn(), json));
      }
      case "policy" -> {
        var policy = POLICIES.decode(row.value());
        yield Stream.of(new HeldPolicy(policy.arn(), policy.json()));
      }
      default -> Stream.empty();
    };
  }
}
