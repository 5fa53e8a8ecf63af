package coffer.leniency;

/** Whether a node grants the {@linkplain Leniency leniencies}: the setting {@code strict}. */
public enum Strictness {
  /** The default, under which programs written for earlier releases keep working. */
  LENIENT,

  /** Refuses what AWS refuses, and withholds what AWS does not promise. */
  STRICT;

  public static Strictness of(boolean strict) {
    return strict ? STRICT : LENIENT;
  }

  /**
   * Whether the leniency applies. Code that depends on the mode asks in this way, so that each
   * difference is in the list.
   */
  public boolean allows(Leniency leniency) {
    return this == LENIENT;
  }

  /** The message of an error that only strict mode gives, from sentences that name the cause. */
  public static String refusal(String cause) {
    return cause + " (Refused in strict mode, as on AWS.)";
  }
}
