package coffer.node.backup;

import coffer.node.backup.format.Manifest;
import coffer.node.backup.service.BackupService;
import coffer.node.backup.service.NodeCall;
import coffer.node.config.StartException;
import coffer.node.peer.FolderSocket;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A connection of a command to the node that serves a data folder. One call at a time. */
public final class NodeConnection implements BackupKeys {
  private static final byte[] NOTHING = {};

  private final Path data;
  private final SocketChannel socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  /** The root key that file keys are asked for; null for the node's present one. */
  private volatile @Nullable String rootKey;

  /** The node has refused a call, or has stopped. */
  static final class CallException extends IOException {
    CallException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  private NodeConnection(Path data, SocketChannel socket) {
    this.data = data;
    this.socket = socket;
    in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(socket), 64 << 10));
    out = new DataOutputStream(Channels.newOutputStream(socket));
  }

  /** Connects; empty when no node serves the folder. */
  public static Optional<NodeConnection> find(Path data) {
    try {
      return Optional.of(new NodeConnection(data, FolderSocket.BACKUP.connect(data)));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /**
   * @throws StartException when no node serves the folder
   */
  public static NodeConnection open(Path data) {
    return find(data)
        .orElseThrow(
            () ->
                new StartException(
                    "no node serves "
                        + data
                        + ": start it, or pass the folder of a running node with --data"));
  }

  /** Another connection to the same node. */
  NodeConnection again() {
    return open(data);
  }

  /** Asks for the file keys of that backup from now on, whose root key may be an earlier one. */
  public NodeConnection reading(Manifest manifest) {
    rootKey = manifest.rootKey();
    return this;
  }

  public byte[] call(NodeCall call) throws IOException {
    return call(call, NOTHING);
  }

  /**
   * @throws IOException with the node's reason when it refuses
   */
  public synchronized byte[] call(NodeCall call, byte[] with) throws IOException {
    var bytes = call.with(with);
    int status;
    byte[] answer;
    try {
      out.write(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
      out.write(bytes);
      status = in.readUnsignedByte();
      answer = in.readNBytes(in.readInt());
    } catch (IOException gone) {
      throw new CallException("the node in " + data + " has stopped", gone);
    }
    if (status != BackupService.DONE) {
      throw new CallException(new String(answer, StandardCharsets.UTF_8), null);
    }
    return answer;
  }

  public <T> T call(NodeCall call, Class<T> answer) throws IOException {
    try {
      return NodeCall.JSON.readValue(call(call, NOTHING), answer);
    } catch (JsonProcessingException unreadable) {
      throw new CallException(
          "the node in "
              + data
              + " gives an answer that this command cannot read. If it runs a release"
              + " before 0.5.0, use the command of that release",
          unreadable);
    }
  }

  @Override
  public byte[] fileKey(String stored) throws IOException {
    return call(new NodeCall.FileKey(stored, rootKey));
  }

  @Override
  public List<byte[]> rowKeys(String group) throws IOException {
    var about = call(new NodeCall.Describe(), NodeCall.Description.class);
    var keys = new ArrayList<byte[]>();
    keys.add(call(new NodeCall.RowKey(group, about.rootKey())));
    for (var earlier : about.earlierRootKeys()) {
      keys.add(call(new NodeCall.RowKey(group, earlier)));
    }
    return keys;
  }

  @Override
  public String seal(String digest) throws IOException {
    return call(new NodeCall.Seal(digest, rootKey), String.class);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
