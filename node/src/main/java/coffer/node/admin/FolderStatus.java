package coffer.node.admin;

import coffer.admin.AdminException;
import coffer.node.cluster.status.ClusterStatus;
import java.io.IOException;
import java.nio.file.Path;

/** The status from the node that serves a data folder, also if that runs release 0.3.0. */
public final class FolderStatus {
  private FolderStatus() {}

  /**
   * Blocks.
   *
   * @throws AdminException with {@link AdminException#NOT_SUPPORTED} for a still earlier release
   */
  public static ClusterStatus of(Path data) {
    try (var admin = AdminClient.ofFolder(data)) {
      return admin.call(StatusRoutes.STATUS);
    } catch (AdminException failed) {
      if (!failed.code().equals(AdminException.NOT_SUPPORTED)) {
        throw failed;
      }
      try (var earlier = ServingNode.of(data).orElseThrow(() -> failed)) {
        return earlier.status();
      } catch (IOException silent) {
        throw failed;
      }
    }
  }
}
