package coffer.node;

import coffer.node.cli.CofferCommand;
import coffer.node.cli.CommandFailure;
import coffer.node.cli.ServeCommand;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The entry point. A node exits 0 after SIGTERM or SIGINT, a command that fails 1 or 77. */
public final class Main {
  /** Held here, as its level goes when the logger does. It tells at INFO how it reads sockets. */
  private static final Logger TRANSPORT = Logger.getLogger("org.apache.ratis.thirdparty.io");

  private Main() {}

  public static void main(String[] arguments) {
    TRANSPORT.setLevel(Level.WARNING);
    int code = run(List.of(arguments));
    // After a successful serve, the node's threads keep the process alive.
    if (code != 0) {
      System.exit(code);
    }
  }

  /** Runs a command line, and returns its exit code. */
  public static int run(List<String> words) {
    try {
      ServeCommand.parsePlain(words).orElseGet(() -> CofferCommand.parse(words)).run();
      return 0;
    } catch (RuntimeException failed) {
      System.err.println("coffer: " + CommandFailure.message(failed));
      return CommandFailure.status(failed);
    }
  }
}
