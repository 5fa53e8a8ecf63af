package coffer.bench.micro;

import coffer.node.runtime.Folders;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The environment for components of a node: an actor system without a cluster, and a folder in
 * {@code bench.folder} or, by default, in the folder for temporary files, which should be on a
 * disk.
 */
final class NodeParts implements AutoCloseable {
  private final ActorSystem<Void> system =
      ActorSystem.create(
          Behaviors.empty(),
          "bench",
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));
  private final Path folder;

  NodeParts() {
    var where = Path.of(System.getProperty("bench.folder", System.getProperty("java.io.tmpdir")));
    try {
      folder = Files.createTempDirectory(where, "coffer-bench");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  ActorSystem<Void> system() {
    return system;
  }

  Path folder() {
    return folder;
  }

  /** Makes a number of concurrent calls and waits for all of them. */
  static void together(int calls, Supplier<CompletionStage<?>> call) {
    List<CompletableFuture<?>> asked = new ArrayList<>(calls);
    for (int number = 0; number < calls; number++) {
      asked.add(call.get().toCompletableFuture());
    }
    asked.forEach(CompletableFuture::join);
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    try {
      Folders.delete(folder);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
