package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The clock offsets of the nodes, in a file per node, in milliseconds. */
final class NodeClocks {
  /** Nodes read their files again when 50 ms have passed. */
  private static final long READ_WITHIN_NS = TimeUnit.MILLISECONDS.toNanos(60);

  private final Path folder;

  NodeClocks(Path folder) {
    this.folder = folder;
  }

  /** Returns the command with the node's clock following its file. */
  ProductCommand following(NodeId node, ProductCommand product) {
    return product.with("-Dcoffer.clock.offset-file=" + file(node));
  }

  /** Sets a node's offset, and waits until the node has read it. */
  void set(NodeId node, Duration offset) throws IOException {
    Files.createDirectories(folder);
    var file = file(node);
    var aside = file.resolveSibling(node.name() + ".new");
    Files.writeString(aside, offset.toMillis() + "\n");
    Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
    LockSupport.parkNanos(READ_WITHIN_NS);
  }

  private Path file(NodeId node) {
    return folder.resolve(node.name());
  }
}
