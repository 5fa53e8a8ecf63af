package coffer.bench.option;

import java.nio.file.Path;

/** The checkout that the benchmark was started from. */
public final class Checkout {
  private Checkout() {}

  /** Its command {@code coffer}, as {@code deploy/bin/bench} names it. */
  public static Path launcher() {
    return Path.of(System.getProperty("bench.coffer", "coffer"));
  }
}
