package coffer.node.cli.login;

import java.util.function.Consumer;

/** How a person gets to the identity provider. */
public sealed interface Flow {
  /**
   * In a browser on this machine.
   *
   * @param port on which the browser is awaited; 0 for a free one
   * @param opener is given the URL, which is printed too
   */
  record Browser(int port, Consumer<String> opener) implements Flow {}

  /** In a browser anywhere, with a code. */
  record Device() implements Flow {}
}
