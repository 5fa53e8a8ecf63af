package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.cluster.credentials.Rotation;
import java.util.function.Supplier;

/** The rotation of the generated root credentials, whose new secret is only in the data folders. */
public final class CredentialRoutes {
  public static final AdminRoute<AdminRoute.None, Rotated> ROTATE =
      AdminRoute.post(
              "root-credentials/rotate",
              "RotateRootCredentials",
              AdminRoute.None.class,
              Rotated.class)
          .localOnly();

  /**
   * The new access key.
   *
   * @param everywhere always true; commands of release 0.5.0 fail without it
   */
  public record Rotated(String accessKeyId, boolean everywhere) {}

  private CredentialRoutes() {}

  public static void addTo(AdminApi api, Supplier<Rotation> rotation) {
    api.add(
        ROTATE,
        (_, _) ->
            switch (rotation.get()) {
              case Rotation.Done(var accessKeyId) -> new Rotated(accessKeyId, true);
              case Rotation.Failed(var reason) -> throw AdminException.conflict(reason);
            });
  }
}
