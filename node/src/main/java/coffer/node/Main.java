package coffer.node;

import coffer.node.cli.CofferCommand;
import coffer.node.cli.CommandFailure;
import coffer.node.cli.ServeCommand;
import java.util.List;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The entry point. A node exits 0 after SIGTERM or SIGINT, a command that fails 1 or 77. */
public final class Main {
  /** Held here, as its level goes when the logger does. It tells at INFO how it reads sockets. */
  private static final Logger TRANSPORT = Logger.getLogger("org.apache.ratis.thirdparty.io");

  private Main() {}

  public static void main(String[] arguments) {
    execute(() -> command(List.of(arguments)));
  }

  /** Runs the command of this process, and ends the process if that fails. */
  public static void execute(Supplier<Runnable> command) {
    TRANSPORT.setLevel(Level.WARNING);
    int code = run(command);
    // After a successful serve, the node's threads keep the process alive.
    if (code != 0) {
      System.exit(code);
    }
  }

  /** Runs a command line, and returns its exit code. */
  public static int run(List<String> words) {
    return run(() -> command(words));
  }

  private static int run(Supplier<Runnable> command) {
    try {
      command.get().run();
      return 0;
    } catch (RuntimeException failed) {
      System.err.println("coffer: " + CommandFailure.message(failed));
      return CommandFailure.status(failed);
    }
  }

  private static Runnable command(List<String> words) {
    return ServeCommand.parsePlain(words).orElseGet(() -> CofferCommand.parse(words));
  }
}
