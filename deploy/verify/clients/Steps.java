/** The steps of sessions in Java, whose installations copy this file. */
final class Steps {
  private Steps() {}

  interface Step {
    void run() throws Exception;
  }

  static void step(String name, Step step) {
    try {
      step.run();
      System.out.println("pass " + name);
    } catch (Exception | AssertionError failed) {
      System.out.println(
          "FAIL " + name + ": " + String.valueOf(failed).lines().findFirst().orElse(""));
    }
  }

  static void check(boolean holds, Object seen) {
    if (!holds) {
      throw new AssertionError("saw " + seen);
    }
  }

  static void same(Object expected, Object seen) {
    check(expected.equals(seen), seen);
  }
}
