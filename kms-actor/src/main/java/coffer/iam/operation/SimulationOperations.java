package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Kind;
import coffer.kms.ring.Stored;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import coffer.policy.PolicyType;
import coffer.policy.Principal;
import coffer.policy.Principal.Ceiling;
import coffer.policy.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The simulation of policies: what they would decide, without a request. */
final class SimulationOperations {
  private static final Area AREA = Area.SIMULATION;
  private static final int EVALUATIONS_MAX = 10_000;
  private static final int POLICIES_CHARS_MAX = 262_144;
  private static final int ACTION_CHARS_MAX = 128;
  private static final int RESOURCE_CHARS_MAX = 2048;
  private static final String RESULTS = "EvaluationResults";
  private static final Pattern CALLER =
      Pattern.compile("arn:aws:iam::[0-9]{12}:(user|group|role)/.+");

  private final IamEnvironment of;

  private SimulationOperations(IamEnvironment of) {
    this.of = of;
  }

  static void add(List<IamOperation> table, IamEnvironment of) {
    var operations = new SimulationOperations(of);
    table.add(
        new IamOperation(
            "SimulatePrincipalPolicy", AREA, operations::source, operations::simulatePrincipal));
    table.add(
        new IamOperation(
            "SimulateCustomPolicy", AREA, call -> Target.ACCOUNT, operations::simulateCustom));
    table.add(
        new IamOperation(
            "GetContextKeysForPrincipalPolicy", AREA, operations::source, operations::keysOf));
    table.add(
        new IamOperation(
            "GetContextKeysForCustomPolicy",
            AREA,
            call -> Target.ACCOUNT,
            call -> contextKeys(documents(call, "PolicyInputList"))));
  }

  /** The kind and name of the identity whose policies are asked for. */
  private record Source(Kind kind, String name) {
    static Source of(IamCall call) {
      var arn = call.parameters().required("PolicySourceArn", 2048);
      for (var kind : Kind.values()) {
        if (arn.startsWith(IamEnvironment.arn(call, kind.resource() + "/"))) {
          return new Source(kind, arn.substring(arn.lastIndexOf('/') + 1));
        }
      }
      throw new IamException(
          Code.InvalidInput,
          "Invalid Entity Arn: " + arn + " does not clearly define entity type.");
    }
  }

  private Target source(IamCall call) {
    var source = Source.of(call);
    return of.about(source.kind(), source.name(), call);
  }

  private Identity identity(IamCall call) {
    var source = Source.of(call);
    return of.identity(source.kind(), call.account(), source.name()).value();
  }

  private static List<PolicyDocument> documents(IamCall call, String list) {
    var texts = call.parameters().list(list);
    if (texts.stream().mapToInt(String::length).sum() > POLICIES_CHARS_MAX) {
      throw new IamException(
          Code.InvalidInput,
          "The policies of " + list + " may have " + POLICIES_CHARS_MAX + " characters in all.");
    }
    try {
      return texts.stream().map(PolicyDocument::parse).toList();
    } catch (PolicySyntaxException wrong) {
      throw new IamException(Code.InvalidInput, String.valueOf(wrong.getMessage()));
    }
  }

  private Outcome keysOf(IamCall call) {
    var policies = new ArrayList<>(of.principals().policies(identity(call)));
    policies.addAll(documents(call, "PolicyInputList"));
    return contextKeys(policies);
  }

  private static Outcome contextKeys(List<PolicyDocument> policies) {
    var names = new TreeSet<String>();
    policies.forEach(policy -> names.addAll(policy.conditionKeys()));
    return Outcome.answer(new Fields().with("ContextKeyNames", List.copyOf(names)));
  }

  private Outcome simulatePrincipal(IamCall call) {
    var identity = identity(call);
    var policies = new ArrayList<>(of.principals().policies(identity));
    policies.addAll(documents(call, "PolicyInputList"));
    var caller = callerArn(call).orElse(identity.arn());
    return simulated(call, principal(call, caller, policies, of.principals().ceilings(identity)));
  }

  private Outcome simulateCustom(IamCall call) {
    var policies = documents(call, "PolicyInputList");
    if (policies.isEmpty()) {
      throw IamParameters.violated("PolicyInputList", "Member must not be null");
    }
    var caller = callerArn(call).orElse(IamEnvironment.arn(call, "user/simulated"));
    return simulated(call, principal(call, caller, policies, List.of()));
  }

  private static Optional<String> callerArn(IamCall call) {
    var arn = call.parameters().optional("CallerArn", 2048);
    if (arn.isPresent() && !CALLER.matcher(arn.get()).matches()) {
      throw new IamException(
          Code.InvalidInput, "CallerArn must be the ARN of a user, group or role: " + arn.get());
    }
    return arn;
  }

  /** The caller need not exist. One of the caller's own account lends its ID and its tags. */
  private Principal principal(
      IamCall call, String arn, List<PolicyDocument> policies, List<Ceiling> ceilings) {
    var boundary = documents(call, "PermissionsBoundaryPolicyInputList");
    var account = arn.split(":", 6)[4];
    var name = arn.substring(arn.lastIndexOf('/') + 1);
    var found =
        of.directory()
            .identity(Kind.USER, arn)
            .or(() -> of.directory().identity(Kind.ROLE, arn))
            .map(Stored::value)
            .filter(identity -> account.equals(call.account()));
    return of.principals()
        .bound(
            new Principal(
                Principal.Type.USER,
                account,
                arn,
                found.map(Identity::id).orElse(name),
                name,
                policies,
                found.map(Identity::tags).orElse(Map.of()),
                Optional.empty(),
                boundary.isEmpty() ? ceilings : List.of(new Ceiling(PolicyType.BOUNDARY, boundary)),
                Map.of()));
  }

  private Outcome simulated(IamCall call, Principal principal) {
    var parameters = call.parameters();
    var actions = parameters.list("ActionNames");
    var given = parameters.list("ResourceArns");
    var resources = given.isEmpty() ? List.of("*") : given;
    if (actions.isEmpty()) {
      throw IamParameters.violated("ActionNames", "Member must not be null");
    }
    if (actions.size() * resources.size() > EVALUATIONS_MAX) {
      throw new IamException(
          Code.InvalidInput, "At most " + EVALUATIONS_MAX + " actions on resources are simulated.");
    }
    var simulation = Simulation.of(principal, parameters, of.directory().binding().lenient());
    requireAtMost(ACTION_CHARS_MAX, "ActionNames", actions);
    requireAtMost(RESOURCE_CHARS_MAX, "ResourceArns", resources);
    for (var action : actions) {
      if (action.indexOf(':') < 0) {
        throw new IamException(Code.InvalidInput, "Invalid Action Name: " + action);
      }
    }
    var numbers = IntStream.range(0, actions.size() * resources.size()).boxed().toList();
    // Six digits, so that markers sort like the numbers.
    Function<Integer, String> name = number -> Integer.toString(1_000_000 + number).substring(1);
    var steps = new AtomicLong();
    var results =
        Pages.Part.of(
            RESULTS,
            Pages.after(numbers, name),
            name,
            number ->
                simulation.result(
                    actions.get(number / resources.size()),
                    resources.get(number % resources.size()),
                    steps::addAndGet));
    return Outcome.answer(
        Pages.add(new Fields(), parameters, List.of(results), () -> steps.get() >= Steps.MAX));
  }

  private static void requireAtMost(int charsMax, String list, List<String> members) {
    if (members.stream().anyMatch(member -> member.length() > charsMax)) {
      throw IamParameters.violated(
          list, "Member must have length less than or equal to " + charsMax);
    }
  }
}
