package coffer.node;

import coffer.kms.rootkey.RootKeyException;
import coffer.node.cli.CofferCommand;
import coffer.node.cli.ServeCommand;
import coffer.node.config.StartException;
import coffer.node.index.log.DamagedLogException;
import coffer.node.peer.tls.TlsException;
import coffer.node.storage.ChunkStoreException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;

/** The entry point. A node exits 0 after SIGTERM or SIGINT, a command that fails 1. */
public final class Main {
  /** Held here, as its level goes when the logger does. It tells at INFO how it reads sockets. */
  private static final Logger TRANSPORT = Logger.getLogger("org.apache.ratis.thirdparty.io");

  private Main() {}

  public static void main(String[] arguments) {
    TRANSPORT.setLevel(Level.WARNING);
    try {
      var words = List.of(arguments);
      ServeCommand.parsePlain(words).orElseGet(() -> CofferCommand.parse(words)).run();
    } catch (RuntimeException failed) {
      System.err.println("coffer: " + explained(failed));
      System.exit(1);
    }
  }

  /** Faults that an operator can act on say so themselves; others are logged whole. */
  private static String explained(RuntimeException failed) {
    if (failed instanceof StartException
        || failed instanceof RootKeyException
        || failed instanceof TlsException
        || failed instanceof DamagedLogException
        || failed instanceof ChunkStoreException) {
      return String.valueOf(failed.getMessage());
    }
    if (failed instanceof UncheckedIOException file) {
      return file.getMessage() + ": " + rootCause(file).getMessage();
    }
    LoggerFactory.getLogger(Main.class).error("cannot start", failed);
    return "cannot start: " + failed;
  }

  private static Throwable rootCause(Throwable failed) {
    var cause = failed;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }
}
