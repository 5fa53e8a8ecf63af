package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AwsManagedPolicies;
import coffer.iam.operation.Descriptions.Attachments;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Further;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Kind;
import coffer.iam.record.ManagedPolicy;
import coffer.iam.record.ManagedPolicy.Version;
import coffer.kms.ring.Stored;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Managed policies and their versions. */
final class ManagedPolicyOperations {
  private static final Area AREA = Area.MANAGED_POLICIES;
  static final int VERSIONS_MAX = 5;
  static final int CHARS_MAX = 6144;
  static final int POLICIES_MAX = 5000;

  private static final String AS_POLICY = "PermissionsPolicy";
  private static final String AS_BOUNDARY = "PermissionsBoundary";
  private static final List<String> USAGES = List.of(AS_POLICY, AS_BOUNDARY);

  private final IamEnvironment of;

  private ManagedPolicyOperations(IamEnvironment of) {
    this.of = of;
  }

  static void add(List<IamOperation> table, IamEnvironment of) {
    var operations = new ManagedPolicyOperations(of);
    var about = of.aboutPolicy();
    table.add(
        new IamOperation(
            "CreatePolicy",
            AREA,
            operations::newPolicy,
            Further.tagging("Policy"),
            operations::create));
    table.add(new IamOperation("GetPolicy", AREA, about, operations::get));
    table.add(new IamOperation("DeletePolicy", AREA, about, operations::delete));
    table.add(new IamOperation("ListPolicies", AREA, call -> Target.ACCOUNT, operations::list));
    table.add(new IamOperation("CreatePolicyVersion", AREA, about, operations::createVersion));
    table.add(new IamOperation("GetPolicyVersion", AREA, about, operations::getVersion));
    table.add(new IamOperation("DeletePolicyVersion", AREA, about, operations::deleteVersion));
    table.add(new IamOperation("ListPolicyVersions", AREA, about, operations::listVersions));
    table.add(new IamOperation("SetDefaultPolicyVersion", AREA, about, operations::setDefault));
    table.add(new IamOperation("ListEntitiesForPolicy", AREA, about, operations::listEntities));
    TagOperations.add(table, "Policy", AREA, about, operations::changeTags, operations::tags);
  }

  private Target newPolicy(IamCall call) {
    var name = call.parameters().name("PolicyName", IamEnvironment.LONG_NAME_CHARS_MAX);
    var path = call.parameters().path("Path");
    return Target.of(IamEnvironment.arn(call, "policy" + path + name), Map.of())
        .tagged(Tags.given(call.parameters()));
  }

  private Outcome create(IamCall call) {
    var parameters = call.parameters();
    var name = parameters.name("PolicyName", IamEnvironment.LONG_NAME_CHARS_MAX);
    if (of.directory().policy(call.account(), name).isPresent()) {
      throw new IamException(
          Code.EntityAlreadyExists,
          "A policy called " + name + " already exists. Duplicate names are not allowed.");
    }
    if (of.directory().policyCount(call.account()) >= POLICIES_MAX) {
      throw IamEnvironment.quota("PoliciesPerAccount", POLICIES_MAX);
    }
    long now = of.now();
    var policy =
        new ManagedPolicy(
            call.account(),
            name,
            parameters.path("Path"),
            of.newId("ANPA", 21),
            parameters.optional("Description", 1000).orElse(""),
            now,
            now,
            "v1",
            List.of(new Version("v1", document(parameters), now)),
            1,
            Tags.given(parameters));
    return new Outcome(
        List.of(of.directory().policyTable().creation(policy)),
        new Fields()
            .with("Policy", described(policy, new Attachments(of.directory(), call.account()))));
  }

  private String document(IamParameters parameters) {
    var json = of.policyDocument(parameters, "PolicyDocument");
    if (IamEnvironment.length(json) > CHARS_MAX) {
      throw IamEnvironment.quota("PolicySize", CHARS_MAX);
    }
    return json;
  }

  private static Fields described(ManagedPolicy policy, Attachments attachments) {
    return Descriptions.policy(policy, attachments)
        .with("Description", policy.description().isEmpty() ? null : policy.description())
        .tags(policy.tags());
  }

  private Outcome get(IamCall call) {
    var policy = of.policy(call).value();
    return Outcome.answer(
        new Fields()
            .with("Policy", described(policy, new Attachments(of.directory(), call.account()))));
  }

  private Outcome delete(IamCall call) {
    var stored = of.policy(call);
    var policy = stored.value();
    var write = of.directory().policyTable().removal(stored);
    var attachments = new Attachments(of.directory(), call.account());
    if (attachments.attached(policy) > 0 || attachments.bounds(policy) > 0) {
      throw new IamException(Code.DeleteConflict, "Cannot delete a policy attached to entities.");
    }
    if (policy.versions().size() > 1) {
      throw new IamException(
          Code.DeleteConflict,
          "This policy has more than one version. Before you delete a policy, you must delete the"
              + " policy's versions. The default version is deleted with the policy.");
    }
    return Outcome.write(write);
  }

  private Outcome list(IamCall call) {
    var parameters = call.parameters();
    var scope = parameters.oneOf("Scope", "All", List.of("All", "AWS", "Local"));
    var usage = parameters.optionalOneOf("PolicyUsageFilter", USAGES);
    var prefix = parameters.pathPrefix();
    var attachments = new Attachments(of.directory(), call.account());
    ToIntFunction<ManagedPolicy> uses =
        usage.equals(Optional.of(AS_BOUNDARY)) ? attachments::bounds : attachments::attached;
    boolean onlyUsed = parameters.flag("OnlyAttached") || usage.isPresent();
    Predicate<ManagedPolicy> wanted =
        policy -> policy.path().startsWith(prefix) && (!onlyUsed || uses.applyAsInt(policy) > 0);
    var ofAws =
        AwsManagedPolicies.all().stream()
            .sorted(Comparator.comparing(ManagedPolicy::arn, String.CASE_INSENSITIVE_ORDER))
            .toList();
    Function<ManagedPolicy, Fields> shown = policy -> Descriptions.policy(policy, attachments);
    // The digits of an account come before "aws" in ARNs.
    var parts =
        List.of(
            Pages.Part.of(
                    "Policies",
                    after -> of.directory().policiesByArn(call.account(), after),
                    ManagedPolicy::arn,
                    shown)
                .only(wanted)
                .emptyUnless(!scope.equals("AWS")),
            Pages.Part.of(
                    "Policies", Pages.after(ofAws, ManagedPolicy::arn), ManagedPolicy::arn, shown)
                .only(wanted)
                .emptyUnless(!scope.equals("Local")));
    return Outcome.answer(Pages.add(new Fields(), parameters, parts));
  }

  private Outcome createVersion(IamCall call) {
    var stored = of.policy(call);
    var policy = stored.value();
    if (policy.versions().size() >= VERSIONS_MAX) {
      throw new IamException(
          Code.LimitExceeded,
          "A managed policy can have up to 5 versions. Before you create a new version, you must"
              + " delete an existing version.");
    }
    int number = policy.lastVersion() + 1;
    long now = of.now();
    var version = new Version("v" + number, document(call.parameters()), now);
    var versions = new ArrayList<>(policy.versions());
    versions.add(version);
    boolean inForce = call.parameters().flag("SetAsDefault");
    var next = policy.with(versions, number, inForce ? version.id() : policy.defaultVersion(), now);
    return new Outcome(
        List.of(of.directory().policyTable().change(stored, next)),
        new Fields().with("PolicyVersion", Descriptions.version(next, version)));
  }

  private static Version version(Stored<ManagedPolicy> policy, IamCall call) {
    var id = call.parameters().required("VersionId", 32);
    return policy
        .value()
        .version(id)
        .orElseThrow(
            () ->
                new IamException(
                    Code.NoSuchEntity,
                    "Policy "
                        + policy.value().arn()
                        + " version "
                        + id
                        + " does not exist or is not attachable."));
  }

  private Outcome getVersion(IamCall call) {
    var policy = of.policy(call);
    var version = version(policy, call);
    return Outcome.answer(
        new Fields()
            .with(
                "PolicyVersion",
                Descriptions.version(policy.value(), version)
                    .with("Document", Descriptions.encoded(version.json()))));
  }

  private Outcome deleteVersion(IamCall call) {
    var stored = of.policy(call);
    var policy = stored.value();
    var version = version(stored, call);
    if (version.id().equals(policy.defaultVersion())) {
      throw new IamException(Code.DeleteConflict, "Cannot delete the default version of a policy.");
    }
    var left = policy.versions().stream().filter(one -> !one.equals(version)).toList();
    var next = policy.with(left, policy.lastVersion(), policy.defaultVersion(), of.now());
    return Outcome.write(of.directory().policyTable().change(stored, next));
  }

  private Outcome listVersions(IamCall call) {
    var policy = of.policy(call).value();
    return Outcome.answer(
        Pages.add(
            new Fields(),
            "Versions",
            call.parameters(),
            policy.versions().reversed(),
            version -> "%08d".formatted(100_000_000 - Integer.parseInt(version.id().substring(1))),
            version -> Descriptions.version(policy, version)));
  }

  private Outcome setDefault(IamCall call) {
    var stored = of.policy(call);
    var policy = stored.value();
    var version = version(stored, call);
    var next = policy.with(policy.versions(), policy.lastVersion(), version.id(), of.now());
    return Outcome.write(of.directory().policyTable().change(stored, next));
  }

  private Outcome listEntities(IamCall call) {
    var arn = of.policy(call).value().arn();
    var parameters = call.parameters();
    var filter = parameters.optionalOneOf("EntityFilter", Descriptions.ENTITY_TYPES);
    var usages = parameters.optionalOneOf("PolicyUsageFilter", USAGES).map(List::of).orElse(USAGES);
    var prefix = parameters.pathPrefix();
    var parts = new ArrayList<Pages.Part<Identity>>();
    for (var kind : Kind.values()) {
      parts.add(
          Pages.Part.of(
                  "Policy" + kind.word() + "s",
                  after -> of.directory().using(arn, kind, call.account(), after),
                  Identity::name,
                  ManagedPolicyOperations::named)
              .at(kind.ordinal() + "/")
              .only(identity -> identity.path().startsWith(prefix) && uses(identity, arn, usages))
              .emptyUnless(filter.isEmpty() || filter.get().equals(kind.word())));
    }
    return Outcome.answer(Pages.add(new Fields(), parameters, parts));
  }

  private static boolean uses(Identity identity, String policyArn, List<String> usages) {
    return (usages.contains(AS_POLICY) && identity.grants().attached().contains(policyArn))
        || (usages.contains(AS_BOUNDARY) && policyArn.equals(identity.grants().boundary()));
  }

  private static Fields named(Identity identity) {
    var word = identity.kind().word();
    return new Fields().with(word + "Name", identity.name()).with(word + "Id", identity.id());
  }

  private Outcome changeTags(IamCall call, TagOperations.Change change) {
    var stored = of.policy(call);
    var next = stored.value().withTags(change.of(stored.value().tags(), call.parameters()));
    return Outcome.write(of.directory().policyTable().change(stored, next));
  }

  private Map<String, String> tags(IamCall call) {
    return of.policy(call).value().tags();
  }
}
