package coffer.clients;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Lets the test classes that need a cluster take turns, whichever JVMs they run in. A turn is a
 * lock on a file, so a JVM that dies gives it up.
 */
public final class ClusterTurn implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    var store = context.getStore(Namespace.create(ClusterTurn.class));
    // A nested class uses the turn of the class around it.
    if (store.get(FileChannel.class) != null) {
      return;
    }
    var file = Path.of(System.getProperty("coffer.checkout"), "node/target/cluster-turn");
    var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    // JUnit closes the channel when the class ends, also after a failure, which frees its lock.
    store.put(FileChannel.class, channel);
    channel.lock();
  }
}
