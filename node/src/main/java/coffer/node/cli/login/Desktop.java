package coffer.node.cli.login;

import java.io.Console;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The person at this machine: their browser and their terminal. */
public final class Desktop {
  private Desktop() {}

  /** Opens a URL if there is a browser. Without one, the person has the printed URL. */
  public static void open(String url) {
    try {
      var opener = opener(System.getenv());
      if (opener.isPresent()) {
        new ProcessBuilder(opener.get(), url)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
      }
    } catch (IOException missing) {
      System.out.println("No browser could be started: open the address yourself.");
    }
  }

  private static Optional<String> opener(Map<String, String> environment) {
    var chosen = environment.getOrDefault("BROWSER", "");
    if (!chosen.isBlank()) {
      return Optional.of(chosen);
    }
    if (System.getProperty("os.name").startsWith("Mac")) {
      return Optional.of("open");
    }
    return environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY")
        ? Optional.of("xdg-open")
        : Optional.empty();
  }

  /** Asks for one of several roles; empty without a terminal or an answer. */
  public static Optional<String> choose(List<String> roles) {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .flatMap(terminal -> choose(roles, terminal));
  }

  private static Optional<String> choose(List<String> roles, Console terminal) {
    for (int at = 0; at < roles.size(); at++) {
      terminal.printf("  %d  %s%n", at + 1, roles.get(at));
    }
    while (true) {
      var typed = terminal.readLine("Choose a role, 1 to %d: ", roles.size());
      if (typed == null) {
        return Optional.empty();
      }
      int number = typed.strip().matches("[0-9]{1,4}") ? Integer.parseInt(typed.strip()) : 0;
      if (number >= 1 && number <= roles.size()) {
        return Optional.of(roles.get(number - 1));
      }
    }
  }
}
