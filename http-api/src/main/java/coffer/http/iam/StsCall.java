package coffer.http.iam;

import coffer.http.auth.Caller;
import coffer.http.observe.audit.RoleSignIn;
import coffer.http.wire.S3Request;
import coffer.iam.operation.IamParameters;
import coffer.policy.Principal;

/**
 * A call of an operation of STS.
 *
 * @param signIn where the operation notes what the audit log is to say
 */
record StsCall(Caller caller, S3Request request, IamParameters parameters, RoleSignIn signIn) {

  StsCall(Caller caller, S3Request request, IamParameters parameters) {
    this(caller, request, parameters, new RoleSignIn());
  }

  Principal principal() {
    return caller.principal();
  }
}
