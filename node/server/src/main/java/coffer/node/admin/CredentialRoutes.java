package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.cluster.credentials.Rotation;
import java.util.function.Predicate;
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
   * @param everywhere false if a node has not confirmed that it refuses the old one
   */
  public record Rotated(String accessKeyId, boolean everywhere) {}

  private CredentialRoutes() {}

  /**
   * @param allObey whether all nodes confirm that they obey the latest changes of keys; it blocks
   */
  public static void addTo(
      AdminApi api, Supplier<Rotation> rotation, Predicate<AdminCall> allObey) {
    api.add(
        ROTATE,
        (_, call) ->
            switch (rotation.get()) {
              case Rotation.Done(var accessKeyId) -> new Rotated(accessKeyId, allObey.test(call));
              case Rotation.Failed(var reason) -> throw AdminException.conflict(reason);
            });
  }
}
