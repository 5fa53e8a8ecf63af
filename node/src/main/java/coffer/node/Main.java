package coffer.node;

import coffer.node.cli.CofferCommand;
import coffer.node.cli.CommandFailure;
import coffer.node.cli.ServeCommand;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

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
      System.err.println("coffer: " + CommandFailure.message(failed));
      System.exit(1);
    }
  }
}
