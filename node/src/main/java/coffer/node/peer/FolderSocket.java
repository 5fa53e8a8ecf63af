package coffer.node.peer;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The Unix domain socket of a node, {@code backup.sock} in its data folder: who may enter the
 * folder may connect, and nobody else.
 */
public final class FolderSocket {
  private static final String NAME = "backup.sock";

  /** Linux takes at most 107 bytes as the path of a socket. */
  private static final int PATH_BYTES_MAX = 107;

  private FolderSocket() {}

  /** A use of the socket's path. */
  @FunctionalInterface
  private interface Use<T> {
    T at(UnixDomainSocketAddress address) throws IOException;
  }

  public static ServerSocketChannel listen(Path data) throws IOException {
    delete(data);
    return with(
        data, address -> ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address));
  }

  public static void delete(Path data) throws IOException {
    Files.deleteIfExists(data.resolve(NAME));
  }

  /**
   * @throws IOException when no node serves the folder
   */
  public static SocketChannel connect(Path data) throws IOException {
    return with(data, SocketChannel::open);
  }

  private static <T> T with(Path data, Use<T> use) throws IOException {
    var path = data.resolve(NAME);
    if (path.toString().getBytes(StandardCharsets.UTF_8).length <= PATH_BYTES_MAX) {
      return use.at(UnixDomainSocketAddress.of(path));
    }
    // A long path is shortened by way of a descriptor of the folder.
    try (var folder = FileChannel.open(data, StandardOpenOption.READ);
        var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (var descriptor : descriptors) {
        if (folder.isOpen() && Files.exists(descriptor) && Files.isSameFile(descriptor, data)) {
          return use.at(UnixDomainSocketAddress.of(descriptor.resolve(NAME)));
        }
      }
    }
    throw new IOException("the path of the socket is too long: " + path);
  }
}
