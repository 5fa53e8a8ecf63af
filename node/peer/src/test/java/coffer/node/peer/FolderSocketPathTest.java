package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of sockets in data folders with long paths. */
final class FolderSocketPathTest {
  @TempDir private Path folder;

  @Test
  void pathOfEveryLengthIsServed() throws IOException {
    for (int length = 1; length <= 110; length++) {
      var data = Files.createDirectory(folder.resolve("x".repeat(length)));
      try (var _ = FolderSocket.ADMIN.listen(data)) {
        assertTrue(FolderSocket.ADMIN.isServed(data), data::toString);
      }
    }
  }

  @Test
  void systemWithoutProcUsesALinkAndRemovesIt() throws IOException {
    var data = Files.createDirectory(folder.resolve("x".repeat(200)));
    try (var _ = FolderSocket.ADMIN.listen(data)) {
      var used =
          FolderSocket.ADMIN.byLink(
              data,
              address -> {
                SocketChannel.open(address).close();
                return address.getPath();
              });
      assertFalse(Files.exists(used.getParent().getParent()));
      assertTrue(FolderSocket.ADMIN.isServed(data));
    }
  }
}
