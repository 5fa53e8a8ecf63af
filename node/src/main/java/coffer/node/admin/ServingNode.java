package coffer.node.admin;

import coffer.node.cluster.check.JsonLines;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.peer.FolderSocket;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;

/** The command's side of one {@link Question} to the node that serves a data folder. Blocks. */
public final class ServingNode implements AutoCloseable {
  private final SocketChannel socket;

  private ServingNode(SocketChannel socket) {
    this.socket = socket;
  }

  /** Connects; empty when no node serves the folder, or this user may not enter it. */
  public static Optional<ServingNode> of(Path data) {
    try {
      return Optional.of(new ServingNode(FolderSocket.BACKUP.connect(data)));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /**
   * @throws IOException when the node stops, or runs an earlier release
   */
  public ClusterStatus status() throws IOException {
    return JsonLines.read(new BufferedInputStream(ask(new Question.Status())), ClusterStatus.class);
  }

  /**
   * @throws IOException when the node stops, or runs an earlier release
   */
  public Rotation rotateRootCredentials() throws IOException {
    return JsonLines.read(ask(new Question.RotateRootCredentials()), Rotation.class);
  }

  private InputStream ask(Question question) throws IOException {
    var out = Channels.newOutputStream(socket);
    out.write(ByteBuffer.allocate(Integer.BYTES).putInt(FolderCommands.MARK).array());
    JsonLines.write(out, question);
    return Channels.newInputStream(socket);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
