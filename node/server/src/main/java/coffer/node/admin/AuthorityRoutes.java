package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminRoute;
import coffer.node.cluster.authority.AuthorityReport;
import coffer.node.cluster.authority.AuthorityRotation;
import coffer.node.cluster.authority.RotationRequest;

/** The state and the rotation of the certificate authority. No input or answer has a secret. */
public final class AuthorityRoutes {
  public static final AdminRoute<AdminRoute.None, AuthorityReport> STATUS =
      AdminRoute.get("authority", "GetAuthority", AdminRoute.None.class, AuthorityReport.class);

  public static final AdminRoute<RotationRequest, AuthorityReport> ROTATE =
      AdminRoute.post(
          "authority/rotate", "RotateAuthority", RotationRequest.class, AuthorityReport.class);

  private AuthorityRoutes() {}

  public static void addTo(AdminApi api, AuthorityRotation rotation) {
    api.add(STATUS, (_, _) -> rotation.report());
    api.add(ROTATE, (request, _) -> rotation.rotate(request));
  }
}
