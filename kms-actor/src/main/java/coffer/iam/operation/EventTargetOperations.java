package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Area;
import java.util.List;
import java.util.Map;

/** Who may manage webhooks and sites. An {@link EventTargetHost} performs the calls. */
final class EventTargetOperations {
  private static final String LIST = "ListTargets";
  private static final List<String> NAMES =
      List.of(
          LIST,
          "CreateTarget",
          "GetTarget",
          "UpdateTarget",
          "TestTarget",
          "PurgeTarget",
          "DeleteTarget");

  private EventTargetOperations() {}

  static void add(List<IamOperation> table, IamEnvironment of) {
    for (var name : NAMES) {
      table.add(
          new IamOperation(
              name,
              Area.TARGETS,
              call -> {
                requireOperator(call, of.directory().accounts().operator());
                return name.equals(LIST) ? Target.ACCOUNT : named(call.parameters());
              },
              call -> {
                throw new IllegalStateException(name + " is decided by the host");
              }));
    }
  }

  /** No policy can give this to another account: the nodes would connect wherever it says. */
  private static void requireOperator(IamCall call, String operator) {
    if (!call.account().equals(operator)) {
      throw new IamException(
          Code.AccessDenied,
          "User: %s is not authorized to manage targets: only the operator's account is."
              .formatted(call.caller().arn()));
    }
  }

  private static Target named(IamParameters parameters) {
    var kind = parameters.oneOf("Kind", "", List.of("webhook", "site"));
    return Target.of("arn:coffer:" + kind + ":::" + parameters.name("Name", 64), Map.of());
  }
}
