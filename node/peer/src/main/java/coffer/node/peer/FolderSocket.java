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
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The Unix domain sockets of a node in its data folder. Only the node's user and root may connect.
 */
public enum FolderSocket {
  ADMIN("admin.sock"),
  BACKUP("backup.sock");

  /** The longest path of a socket that the JDK takes on macOS; on Linux it takes 106 bytes. */
  private static final int PATH_BYTES_MAX = 102;

  private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

  private final String name;

  FolderSocket(String name) {
    this.name = name;
  }

  /** The way in which a node opens these sockets. A real one uses {@link FolderSocket#listen}. */
  @FunctionalInterface
  public interface Binder {
    ServerSocketChannel listen(FolderSocket socket, Path data) throws IOException;
  }

  /** A use of the socket's path. */
  @FunctionalInterface
  interface Use<T> {
    T at(UnixDomainSocketAddress address) throws IOException;
  }

  public ServerSocketChannel listen(Path data) throws IOException {
    if (Files.isSymbolicLink(data.resolve(SocketFolder.LINK))) {
      return listen(data.resolve(SocketFolder.LINK).toRealPath());
    }
    delete(data);
    var bound =
        with(data, address -> ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address));
    try {
      Files.setPosixFilePermissions(
          data.resolve(name), PosixFilePermissions.fromString("rw-------"));
    } catch (IOException failed) {
      bound.close();
      throw failed;
    }
    return bound;
  }

  /** Whether a node listens there, and this user may connect. */
  public boolean isServed(Path data) {
    try (var socket = connect(data)) {
      return socket.isConnected();
    } catch (IOException none) {
      return false;
    }
  }

  public void delete(Path data) throws IOException {
    Files.deleteIfExists(data.resolve(name));
  }

  /**
   * @throws IOException when no node serves the folder
   */
  public SocketChannel connect(Path data) throws IOException {
    try {
      return with(data, SocketChannel::open);
    } catch (IOException notHere) {
      return with(SocketFolder.find(data).orElseThrow(() -> notHere), SocketChannel::open);
    }
  }

  private <T> T with(Path data, Use<T> use) throws IOException {
    var path = data.resolve(name);
    if (path.toString().getBytes(StandardCharsets.UTF_8).length <= PATH_BYTES_MAX) {
      return use.at(UnixDomainSocketAddress.of(path));
    }
    return Files.isDirectory(DESCRIPTORS) ? byDescriptor(data, use) : byLink(data, use);
  }

  /** Shortens a long path by way of a descriptor of the folder, which needs no writable place. */
  private <T> T byDescriptor(Path data, Use<T> use) throws IOException {
    try (var folder = FileChannel.open(data, StandardOpenOption.READ);
        var descriptors = Files.newDirectoryStream(DESCRIPTORS)) {
      for (var descriptor : descriptors) {
        if (folder.isOpen() && Files.exists(descriptor) && Files.isSameFile(descriptor, data)) {
          return use.at(UnixDomainSocketAddress.of(descriptor.resolve(name)));
        }
      }
    }
    throw new IOException("the path of the socket is too long: " + data.resolve(name));
  }

  /**
   * Shortens a long path by way of a link, in a folder that only this user can change. The usual
   * temporary folder of macOS has a long path itself.
   */
  <T> T byLink(Path data, Use<T> use) throws IOException {
    var link = Files.createTempDirectory(Path.of("/tmp"), "coffer").resolve("data");
    try {
      Files.createSymbolicLink(link, data.toAbsolutePath());
      return use.at(UnixDomainSocketAddress.of(link.resolve(name)));
    } finally {
      Files.deleteIfExists(link);
      Files.delete(link.resolveSibling(""));
    }
  }
}
