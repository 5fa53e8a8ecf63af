package coffer.http.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminJson;
import coffer.admin.DelegatedJson;
import coffer.admin.DelegatedRoutes;
import coffer.iam.operation.IamCall;
import coffer.iam.operation.IamParameters;
import coffer.iam.operation.IamService;
import coffer.kms.key.KmsCallListener.Origin;
import coffer.policy.Principal;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;

/** The operations of the admin API that IAM carries out, for the root of the operator's account. */
public final class IamDelegation {
  private IamDelegation() {}

  public static void addTo(AdminApi api, IamService iam) {
    for (var delegated : DelegatedRoutes.OF_IAM) {
      var operation = iam.operation(delegated.action()).orElseThrow();
      api.add(
          delegated.route(),
          (input, call) -> {
            var parameters = new HashMap<String, String>();
            AdminJson.members(input)
                .forEach((name, value) -> parameters.put(DelegatedJson.element(name), value));
            var caller = call.caller();
            var origin =
                new Origin(caller.address(), caller.userAgent(), caller.requestId(), "", true);
            var asked =
                new IamCall(Principal.root(api.operator()), new IamParameters(parameters), origin);
            return (ObjectNode)
                DelegatedJson.ofIam(iam.perform(operation, asked).toCompletableFuture().join());
          });
    }
  }
}
