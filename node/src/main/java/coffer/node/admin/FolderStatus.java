package coffer.node.admin;

import coffer.admin.AdminException;
import coffer.node.cluster.check.JsonLines;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.peer.FolderSocket;
import java.io.BufferedInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.Map;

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
      try {
        return ofEarlierRelease(data);
      } catch (IOException silent) {
        throw failed;
      }
    }
  }

  /**
   * Release 0.3.0 answers a line of JSON on the socket of backups, after -1 in place of a length.
   */
  private static ClusterStatus ofEarlierRelease(Path data) throws IOException {
    try (var socket = FolderSocket.BACKUP.connect(data)) {
      var out = new DataOutputStream(Channels.newOutputStream(socket));
      out.writeInt(-1);
      JsonLines.write(out, Map.of("question", "status"));
      return JsonLines.read(
          new BufferedInputStream(new TimedInput(socket, SocketTransport.SILENCE_MAX)),
          ClusterStatus.class);
    }
  }
}
