package coffer.node.runtime;

import java.util.Locale;

/** A number with its noun, for messages. */
public final class Count {
  private Count() {}

  /** Returns {@code 1 blob} or {@code 1,200 blobs}. */
  public static String of(long number, String noun) {
    return of(number, noun, noun + "s");
  }

  public static String of(long number, String one, String several) {
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : several);
  }
}
