package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.operation.IamOperation.ResourceOf;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Grants;
import coffer.iam.record.Identity.Kind;
import coffer.iam.record.ManagedPolicy;
import coffer.kms.ring.Stored;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The inline policies, attached policies and permissions boundaries of identities. */
final class GrantOperations {
  /** AWS's default quota for managed policies attached to one identity. */
  static final int ATTACHED_MAX = 10;

  /** All inline policies of an identity are in one row, as they were written. */
  static final int INLINE_WRITTEN_CHARS_MAX = 131_072;

  private final IamEnvironment of;

  private GrantOperations(IamEnvironment of) {
    this.of = of;
  }

  static void add(List<IamOperation> table, IamEnvironment of) {
    var operations = new GrantOperations(of);
    operations.add(table, Kind.USER, Area.USERS);
    operations.add(table, Kind.GROUP, Area.GROUPS);
    operations.add(table, Kind.ROLE, Area.ROLES);
  }

  private void add(List<IamOperation> table, Kind kind, Area area) {
    var word = kind.word();
    var about = of.about(kind);
    ResourceOf withPolicy = call -> about.of(call).withPolicy(call.parameters().arn("PolicyArn"));
    table.add(new IamOperation("Put" + word + "Policy", area, about, call -> put(kind, call)));
    table.add(new IamOperation("Get" + word + "Policy", area, about, call -> get(kind, call)));
    table.add(
        new IamOperation("Delete" + word + "Policy", area, about, call -> delete(kind, call)));
    table.add(new IamOperation("List" + word + "Policies", area, about, call -> list(kind, call)));
    table.add(
        new IamOperation("Attach" + word + "Policy", area, withPolicy, call -> attach(kind, call)));
    table.add(
        new IamOperation("Detach" + word + "Policy", area, withPolicy, call -> detach(kind, call)));
    table.add(
        new IamOperation(
            "ListAttached" + word + "Policies", area, about, call -> listAttached(kind, call)));
    if (kind != Kind.GROUP) {
      var boundary = word + "PermissionsBoundary";
      ResourceOf bounded = call -> about.of(call).withBoundary(Optional.of(newBoundary(call)));
      table.add(new IamOperation("Put" + boundary, area, bounded, call -> putBoundary(kind, call)));
      table.add(
          new IamOperation("Delete" + boundary, area, about, call -> deleteBoundary(kind, call)));
    }
  }

  private Outcome change(Stored<Identity> stored, Grants now) {
    return Outcome.write(of.directory().identityTable().change(stored, stored.value().with(now)));
  }

  /** AWS's limit for the length of all inline policies of an identity, without white space. */
  static int inlineCharsMax(Kind kind) {
    return switch (kind) {
      case USER -> 2048;
      case GROUP -> 5120;
      case ROLE -> 10_240;
    };
  }

  private static String policyName(IamCall call) {
    return call.parameters().name("PolicyName", IamEnvironment.LONG_NAME_CHARS_MAX);
  }

  private Outcome put(Kind kind, IamCall call) {
    var stored = of.identity(kind, call);
    var identity = stored.value();
    var inline = new HashMap<>(identity.grants().inline());
    inline.put(policyName(call), of.policyDocument(call.parameters(), "PolicyDocument"));
    int length = inline.values().stream().mapToInt(IamEnvironment::length).sum();
    if (length > inlineCharsMax(kind)) {
      throw new IamException(
          Code.LimitExceeded,
          "Maximum policy size of "
              + inlineCharsMax(kind)
              + " bytes exceeded for "
              + kind.resource()
              + " "
              + identity.name());
    }
    int written = withWhiteSpace(inline);
    if (written > INLINE_WRITTEN_CHARS_MAX
        && written > withWhiteSpace(identity.grants().inline())) {
      throw new IamException(
          Code.LimitExceeded,
          "The inline policies of %s %s may have %d characters in all, with white space."
              .formatted(kind.resource(), identity.name(), INLINE_WRITTEN_CHARS_MAX));
    }
    return change(stored, identity.grants().withInline(inline));
  }

  private static int withWhiteSpace(Map<String, String> policies) {
    return policies.values().stream().mapToInt(String::length).sum();
  }

  private static IamException noInline(Kind kind, String name) {
    return new IamException(
        Code.NoSuchEntity,
        "The " + kind.resource() + " policy with name " + name + " cannot be found.");
  }

  private Outcome get(Kind kind, IamCall call) {
    var identity = of.identity(kind, call).value();
    var name = policyName(call);
    var json = identity.grants().inline().get(name);
    if (json == null) {
      throw noInline(kind, name);
    }
    return Outcome.answer(
        new Fields()
            .with(IamEnvironment.parameter(kind), identity.name())
            .with("PolicyName", name)
            .with("PolicyDocument", Descriptions.encoded(json)));
  }

  private Outcome delete(Kind kind, IamCall call) {
    var stored = of.identity(kind, call);
    var inline = new HashMap<>(stored.value().grants().inline());
    var name = policyName(call);
    if (inline.remove(name) == null) {
      throw noInline(kind, name);
    }
    return change(stored, stored.value().grants().withInline(inline));
  }

  private Outcome list(Kind kind, IamCall call) {
    var names =
        of.identity(kind, call).value().grants().inline().keySet().stream()
            .sorted(String.CASE_INSENSITIVE_ORDER)
            .toList();
    return Outcome.answer(
        Pages.add(
            new Fields(), "PolicyNames", call.parameters(), names, name -> name, name -> name));
  }

  private Outcome attach(Kind kind, IamCall call) {
    var arn = call.parameters().arn("PolicyArn");
    var policy =
        of.findPolicy(call, arn)
            .orElseThrow(
                () ->
                    new IamException(
                        Code.NoSuchEntity,
                        "Policy " + arn + " does not exist or is not attachable."));
    var stored = of.identity(kind, call);
    var attached = new ArrayList<>(stored.value().grants().attached());
    if (attached.contains(arn)) {
      // The write fails if another node has detached the policy meanwhile.
      return change(stored, stored.value().grants());
    }
    attached.add(arn);
    if (attached.size() > ATTACHED_MAX) {
      throw IamEnvironment.quota("PoliciesPer" + kind.word(), ATTACHED_MAX);
    }
    return held(policy, change(stored, stored.value().grants().withAttached(attached)));
  }

  /** Lets the change fail if the policy is deleted meanwhile. */
  private Outcome held(Stored<ManagedPolicy> policy, Outcome outcome) {
    return policy.version() > 0
        ? outcome.and(List.of(of.directory().policyTable().change(policy, policy.value())))
        : outcome;
  }

  private Outcome detach(Kind kind, IamCall call) {
    var arn = call.parameters().arn("PolicyArn");
    var stored = of.identity(kind, call);
    var attached = new ArrayList<>(stored.value().grants().attached());
    if (!attached.remove(arn)) {
      throw new IamException(Code.NoSuchEntity, "Policy " + arn + " was not found.");
    }
    return change(stored, stored.value().grants().withAttached(attached));
  }

  private Outcome listAttached(Kind kind, IamCall call) {
    var prefix = call.parameters().pathPrefix();
    var attached =
        of.identity(kind, call).value().grants().attached().stream()
            .filter(
                arn -> arn.substring(arn.indexOf('/'), arn.lastIndexOf('/') + 1).startsWith(prefix))
            .sorted(String.CASE_INSENSITIVE_ORDER)
            .toList();
    return Outcome.answer(
        Pages.add(
            new Fields(),
            "AttachedPolicies",
            call.parameters(),
            attached,
            arn -> arn,
            GrantOperations::attachedPolicy));
  }

  static Fields attachedPolicy(String arn) {
    return new Fields()
        .with("PolicyName", arn.substring(arn.lastIndexOf('/') + 1))
        .with("PolicyArn", arn);
  }

  private static String newBoundary(IamCall call) {
    return call.parameters().arn("PermissionsBoundary");
  }

  private Outcome putBoundary(Kind kind, IamCall call) {
    var policy = of.policy(call, newBoundary(call));
    var stored = of.identity(kind, call);
    var arn = policy.value().arn();
    return held(policy, change(stored, stored.value().grants().withBoundary(arn)));
  }

  private Outcome deleteBoundary(Kind kind, IamCall call) {
    var stored = of.identity(kind, call);
    if (stored.value().grants().boundary() == null) {
      throw new IamException(
          Code.NoSuchEntity,
          kind.word() + " " + stored.value().name() + " has no permissions boundary.");
    }
    return change(stored, stored.value().grants().withBoundary(null));
  }
}
