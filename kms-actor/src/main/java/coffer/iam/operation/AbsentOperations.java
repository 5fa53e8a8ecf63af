package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.Identity.Kind;
import coffer.policy.Principal;
import java.util.List;
import java.util.Optional;

/** The operations about features that no user or role has, which tools call before a deletion. */
final class AbsentOperations {
  private final List<IamOperation> table;
  private final IamEnvironment of;

  private AbsentOperations(List<IamOperation> table, IamEnvironment of) {
    this.table = table;
    this.of = of;
  }

  /** Finds the user or role that a call is about; empty for the account. */
  @FunctionalInterface
  private interface OwnerOf {
    Optional<Owner> of(IamCall call);
  }

  private record Owner(Kind kind, String name) {}

  static void add(List<IamOperation> table, IamEnvironment of) {
    var absent = new AbsentOperations(table, of);
    OwnerOf account = call -> Optional.empty();
    OwnerOf user = AbsentOperations::user;
    absent.list("ListMFADevices", "MFADevices", user);
    absent.list("ListVirtualMFADevices", "VirtualMFADevices", account);
    absent.list("ListSSHPublicKeys", "SSHPublicKeys", user);
    absent.list("ListSigningCertificates", "Certificates", user);
    absent.list(
        "ListServiceSpecificCredentials",
        "ServiceSpecificCredentials",
        call -> call.parameters().flag("AllUsers") ? Optional.empty() : user(call));
    absent.list("ListInstanceProfiles", "InstanceProfiles", account);
    absent.list("ListInstanceProfilesForRole", "InstanceProfiles", call -> named(Kind.ROLE, call));
    absent.list("ListServerCertificates", "ServerCertificateMetadataList", account);
    absent.list("ListSAMLProviders", "SAMLProviderList", account);
    absent.entity("GetLoginProfile", "Login Profile for User", user);
    absent.entity("DeleteLoginProfile", "Login Profile for User", user);
    absent.entity("GetAccountPasswordPolicy", "The Password Policy with domain name", account);
  }

  private static Optional<Owner> named(Kind kind, IamCall call) {
    return Optional.of(new Owner(kind, IamEnvironment.name(kind, call)));
  }

  private static Optional<Owner> user(IamCall call) {
    if (call.parameters().has(IamEnvironment.parameter(Kind.USER))) {
      return named(Kind.USER, call);
    }
    return call.caller().type() == Principal.Type.USER
        ? Optional.of(new Owner(Kind.USER, call.caller().name()))
        : Optional.empty();
  }

  private void list(String name, String list, OwnerOf owner) {
    add(
        name,
        owner,
        call ->
            Outcome.answer(
                Pages.add(
                    new Fields(),
                    list,
                    call.parameters(),
                    List.<String>of(),
                    item -> item,
                    item -> item)));
  }

  private void entity(String name, String what, OwnerOf owner) {
    add(
        name,
        owner,
        call -> {
          var whose = owner.of(call).map(Owner::name).orElse(call.account());
          throw new IamException(Code.NoSuchEntity, what + " " + whose + " cannot be found.");
        });
  }

  private void add(String name, OwnerOf owner, IamOperation.Decision decision) {
    table.add(
        new IamOperation(
            name,
            Area.ABSENT,
            call ->
                owner
                    .of(call)
                    .map(one -> of.about(one.kind(), one.name(), call))
                    .orElse(Target.ACCOUNT),
            call -> {
              owner.of(call).ifPresent(one -> of.identity(one.kind(), call.account(), one.name()));
              return decision.decide(call);
            }));
  }
}
