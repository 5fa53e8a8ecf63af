package coffer.http.iam;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.policy.Principal;

/**
 * The operations that temporary credentials cannot call whatever their policies say, as on the IAM
 * page "Compare AWS STS credentials". GetCallerIdentity is open to all. Refusals are AccessDenied.
 */
final class SessionRestrictions {
  private SessionRestrictions() {}

  /**
   * Unlike on AWS, the credentials of GetSessionToken may call IAM: there they need MFA for it,
   * which does not exist here, and the console works with them.
   */
  static void requireIam(Principal caller, String operation) {
    if (caller.type() == Principal.Type.FEDERATED_USER) {
      throw refusal(operation, "the credentials of a federated user");
    }
  }

  static void requireSts(Principal caller, String operation) {
    if (caller.session().isEmpty()) {
      return;
    }
    boolean allowed =
        switch (caller.type()) {
          case ASSUMED_ROLE ->
              operation.equals("AssumeRole") || operation.equals("GetAccessKeyInfo");
          case ROOT, USER -> operation.equals("AssumeRole");
          case FEDERATED_USER, SERVICE, ANONYMOUS -> false;
        };
    if (!allowed) {
      boolean federated = caller.type() == Principal.Type.FEDERATED_USER;
      throw refusal(
          operation, federated ? "the credentials of a federated user" : "session credentials");
    }
  }

  private static IamException refusal(String operation, String credentials) {
    return new IamException(Code.AccessDenied, "Cannot call " + operation + " with " + credentials);
  }
}
