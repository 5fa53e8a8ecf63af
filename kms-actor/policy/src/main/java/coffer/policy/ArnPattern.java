package coffer.policy;

import coffer.policy.ConditionOperator.Comparison;

/**
 * An ARN pattern: six parts separated by colons, each with its own wildcards, so that {@code *}
 * never matches across a colon. The sixth part is the rest of the ARN, colons included.
 */
final class ArnPattern implements Comparison {
  private static final int PARTS = 6;

  private final boolean anything;
  private final String[] parts;

  private ArnPattern(boolean anything, String[] parts) {
    this.anything = anything;
    this.parts = parts;
  }

  static ArnPattern of(String pattern) {
    return new ArnPattern(pattern.equals("*"), pattern.split(":", PARTS));
  }

  @Override
  public boolean holdsFor(String arn, Steps steps) {
    steps.take(PARTS);
    var given = steps.compared.partsOf(arn, PARTS);
    if (parts.length != PARTS || given.length != PARTS) {
      return anything;
    }
    for (int part = 0; part < PARTS; part++) {
      if (!Wildcard.matches(parts[part], given[part], false, steps)) {
        return false;
      }
    }
    return true;
  }
}
