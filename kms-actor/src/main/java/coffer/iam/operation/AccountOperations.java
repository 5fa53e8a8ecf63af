package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AwsManagedPolicies;
import coffer.iam.operation.Descriptions.Attachments;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Kind;
import coffer.iam.record.ManagedPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The operations about an account as a whole. */
final class AccountOperations {
  private static final String DETAILS = "GetAccountAuthorizationDetails";

  private final IamEnvironment of;

  private AccountOperations(IamEnvironment of) {
    this.of = of;
  }

  static void add(List<IamOperation> table, IamEnvironment of) {
    var operations = new AccountOperations(of);
    account(table, "GetAccountSummary", operations::summary);
    account(table, DETAILS, operations::details);
    account(table, "CreateAccountAlias", operations::createAlias);
    account(table, "DeleteAccountAlias", operations::deleteAlias);
    account(table, "ListAccountAliases", operations::listAliases);
  }

  private static void account(
      List<IamOperation> table, String name, IamOperation.Decision decision) {
    table.add(new IamOperation(name, Area.ACCOUNT, call -> Target.ACCOUNT, decision));
  }

  private Outcome summary(IamCall call) {
    var summary = new TreeMap<String, Integer>();
    for (var kind : Kind.values()) {
      summary.put(kind.word() + "s", of.directory().count(kind, call.account()));
      summary.put(kind.word() + "sQuota", IdentityOperations.IDENTITIES_MAX);
      summary.put("AttachedPoliciesPer" + kind.word() + "Quota", GrantOperations.ATTACHED_MAX);
      summary.put(kind.word() + "PolicySizeQuota", GrantOperations.inlineCharsMax(kind));
    }
    summary.put("Policies", of.directory().policyCount(call.account()));
    summary.put("PoliciesQuota", ManagedPolicyOperations.POLICIES_MAX);
    summary.put("Providers", of.directory().providerCount(call.account()));
    summary.put("AccessKeysPerUserQuota", AccessKeyOperations.KEYS_MAX);
    summary.put("GroupsPerUserQuota", IdentityOperations.GROUPS_MAX);
    summary.put("PolicySizeQuota", ManagedPolicyOperations.CHARS_MAX);
    summary.put("VersionsPerPolicyQuota", ManagedPolicyOperations.VERSIONS_MAX);
    summary.put("AccountMFAEnabled", 0);
    summary.put("AccountAccessKeysPresent", 1);
    summary.put("MFADevices", 0);
    summary.put("MFADevicesInUse", 0);
    return Outcome.answer(new Fields().with("SummaryMap", summary));
  }

  private Outcome createAlias(IamCall call) {
    var alias = call.parameters().required("AccountAlias", 63);
    boolean valid =
        alias.length() >= 3
            && alias.chars().allMatch(c -> c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-')
            && !alias.startsWith("-")
            && !alias.endsWith("-");
    if (!valid) {
      throw IamParameters.violated(
          "AccountAlias", "Member must have 3 to 63 lower case letters, digits and single hyphens");
    }
    return Outcome.write(of.directory().aliasCreation(call.account(), alias));
  }

  private Outcome deleteAlias(IamCall call) {
    var alias = call.parameters().required("AccountAlias", 63);
    var stored =
        of.directory()
            .alias(call.account())
            .filter(found -> found.value().alias().equals(alias))
            .orElseThrow(
                () ->
                    new IamException(
                        Code.NoSuchEntity, "The account alias " + alias + " cannot be found."));
    return Outcome.write(of.directory().aliasTable().removal(stored));
  }

  private Outcome listAliases(IamCall call) {
    var aliases =
        of.directory().alias(call.account()).stream().map(found -> found.value().alias()).toList();
    return Outcome.answer(
        Pages.add(
            new Fields(),
            "AccountAliases",
            call.parameters(),
            aliases,
            alias -> alias,
            alias -> alias));
  }

  private Outcome details(IamCall call) {
    var filter = call.parameters().listOf("Filter", Descriptions.ENTITY_TYPES);
    Predicate<String> asked = type -> filter.isEmpty() || filter.contains(type);
    var parts = new ArrayList<Pages.Part<?>>();
    for (var kind : Kind.values()) {
      parts.add(
          Pages.Part.of(
                  kind.word() + "DetailList",
                  after -> of.directory().identities(kind, call.account(), after),
                  Identity::name,
                  this::detail)
              .at(kind.ordinal() + "/")
              .emptyUnless(asked.test(kind.word())));
    }
    var attachments = new Attachments(of.directory(), call.account());
    parts.add(
        policies(after -> of.directory().policies(call.account(), after), attachments)
            .at("8/")
            .emptyUnless(asked.test("LocalManagedPolicy")));
    parts.add(
        policies(Pages.after(AwsManagedPolicies.all(), ManagedPolicy::name), attachments)
            .at("9/")
            .emptyUnless(asked.test("AWSManagedPolicy")));
    return Outcome.answer(Pages.add(new Fields(), call.parameters(), parts));
  }

  private static Pages.Part<ManagedPolicy> policies(
      Function<String, Stream<ManagedPolicy>> after, Attachments attachments) {
    return Pages.Part.of(
        "Policies", after, ManagedPolicy::name, policy -> detail(policy, attachments));
  }

  private static Fields detail(ManagedPolicy policy, Attachments attachments) {
    var versions =
        policy.versions().reversed().stream()
            .map(
                version ->
                    Descriptions.version(policy, version)
                        .with("Document", Descriptions.encoded(version.json())))
            .toList();
    return Descriptions.policy(policy, attachments).with("PolicyVersionList", versions);
  }

  private Fields detail(Identity identity) {
    var word = identity.kind().word();
    var inline =
        new TreeMap<>(identity.grants().inline())
            .entrySet().stream().map(AccountOperations::inlinePolicy).toList();
    var shown = Descriptions.withBoundary(of.descriptions().brief(identity), identity);
    shown.with(identity.kind() == Kind.ROLE ? "RolePolicyList" : word + "PolicyList", inline);
    shown.with(
        "AttachedManagedPolicies",
        identity.grants().attached().stream().map(GrantOperations::attachedPolicy).toList());
    if (identity.kind() == Kind.USER) {
      shown.with("GroupList", identity.groups());
    }
    if (identity.kind() == Kind.ROLE) {
      shown.with("InstanceProfileList", List.of());
    }
    return shown.tags(identity.tags());
  }

  private static Fields inlinePolicy(Map.Entry<String, String> policy) {
    return new Fields()
        .with("PolicyName", policy.getKey())
        .with("PolicyDocument", Descriptions.encoded(policy.getValue()));
  }
}
