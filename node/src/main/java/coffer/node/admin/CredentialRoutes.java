package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.cluster.status.ClusterStatus;
import java.util.concurrent.CompletionStage;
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
   * @param everywhere false if a node did not answer
   */
  public record Rotated(String accessKeyId, boolean everywhere) {}

  private CredentialRoutes() {}

  public static void addTo(
      AdminApi api, Supplier<Rotation> rotation, Supplier<CompletionStage<ClusterStatus>> status) {
    api.add(
        ROTATE,
        (_, _) ->
            switch (rotation.get()) {
              case Rotation.Done(var accessKeyId) ->
                  new Rotated(accessKeyId, allAnswer(status.get()));
              case Rotation.Failed(var reason) -> throw AdminException.conflict(reason);
            });
  }

  /**
   * Asked after the rotation, since credentials that have leaked cannot wait for a node. Blocks.
   */
  static boolean allAnswer(CompletionStage<ClusterStatus> status) {
    return status
        .handle(
            (known, failure) ->
                failure == null
                    && known.nodes().stream().allMatch(node -> node.alive() && !node.slow()))
        .toCompletableFuture()
        .join();
  }
}
