package coffer.policy;

import coffer.policy.ConditionOperator.Comparison;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A condition of a statement: one operator applied to one condition key.
 *
 * @param key in lower case
 * @param values the policy's values, any of which may match
 * @param comparisons the same values, parsed for comparison
 */
record Condition(
    ConditionOperator operator,
    Quantifier quantifier,
    boolean ifExists,
    String key,
    List<String> values,
    List<Comparison> comparisons) {

  private static final long VALUE_STEPS = 8;

  private static final Set<String> CALLER_KEYS =
      Set.of(
          "aws:principalaccount",
          "aws:principalarn",
          "aws:principalorgid",
          "aws:sourceaccount",
          "aws:sourcearn",
          "aws:sourceip",
          "aws:sourceowner",
          "aws:sourcevpc",
          "aws:sourcevpce",
          "aws:userid",
          "s3:dataaccesspointaccount",
          "s3:dataaccesspointarn");

  /** Operators that match only the values listed in the policy. */
  private static final Set<ConditionOperator> EXACT_OPERATORS =
      EnumSet.of(
          ConditionOperator.StringEquals,
          ConditionOperator.StringEqualsIgnoreCase,
          ConditionOperator.StringLike,
          ConditionOperator.ArnEquals,
          ConditionOperator.ArnLike);

  /** The number of the request's values that must match. */
  enum Quantifier {
    /** A single-valued key; if the request has several values, one match is enough. */
    SINGLE,
    /** {@code ForAnyValue}: at least one; false when the key is absent. */
    ANY_VALUE,
    /** {@code ForAllValues}: all of them; true when the key is absent. */
    ALL_VALUES
  }

  Condition {
    values = List.copyOf(values);
    comparisons = List.copyOf(comparisons);
  }

  /**
   * Whether the condition restricts the statement to certain callers: the key must identify the
   * caller or the source of the request, be present, and have fixed values.
   */
  boolean restrictsCaller() {
    return CALLER_KEYS.contains(key)
        && !ifExists
        && quantifier != Quantifier.ALL_VALUES
        && (operator == ConditionOperator.IpAddress
            ? values.stream()
                .allMatch(block -> Cidr.parse(block).filter(Cidr::isNarrow).isPresent())
            : EXACT_OPERATORS.contains(operator)
                && values.stream().map(this::identifying).noneMatch(Condition::isPattern));
  }

  boolean isOnAccessPoint() {
    return key.startsWith("s3:dataaccesspoint");
  }

  /** The part of a value that has to be fixed: of an access point's ARN, that up to the account. */
  private String identifying(String value) {
    int name = value.indexOf(":accesspoint/");
    return isOnAccessPoint() && name >= 0 ? value.substring(0, name) : value;
  }

  private static boolean isPattern(String value) {
    return value.contains("*") || value.contains("?") || PolicyVariables.areIn(value);
  }

  /**
   * @param allow the effect of the statement, which is the result for a key or variable that is
   *     {@link ConditionValues#EVALUATED_LATER}
   */
  boolean holds(ConditionValues request, boolean allow, Steps steps) {
    var given = steps.lookUp(request, key);
    if (given == ConditionValues.EVALUATED_LATER) {
      return allow;
    }
    if (operator == ConditionOperator.Null) {
      return equalsOne(given.isEmpty() ? "true" : "false", request, steps);
    }
    if (given.isEmpty()) {
      return switch (quantifier) {
        case SINGLE -> ifExists || operator.negated();
        case ANY_VALUE -> ifExists;
        case ALL_VALUES -> true;
      };
    }
    return compares(given, request, steps) == allow || isPending(request, steps) ? allow : !allow;
  }

  private boolean isPending(ConditionValues request, Steps steps) {
    for (var value : values) {
      if (PolicyVariables.arePending(value, request, steps)) {
        return true;
      }
    }
    return false;
  }

  private boolean compares(List<String> given, ConditionValues request, Steps steps) {
    boolean all =
        switch (quantifier) {
          case SINGLE -> operator.negated();
          case ANY_VALUE -> false;
          case ALL_VALUES -> true;
        };
    for (var value : given) {
      if ((equalsOne(value, request, steps) != operator.negated()) != all) {
        return !all;
      }
    }
    return all;
  }

  private boolean equalsOne(String given, ConditionValues request, Steps steps) {
    for (int at = 0; at < comparisons.size(); at++) {
      var comparison = comparisons.get(at);
      // The search for variables takes many characters at a time.
      steps.take(VALUE_STEPS + values.get(at).length() / 4);
      if (PolicyVariables.areIn(values.get(at))) {
        var value =
            PolicyVariables.resolve(values.get(at), request, operator.takesPatterns(), steps);
        comparison = value == null ? (_, _) -> false : operator.comparison(value).orElseThrow();
      }
      if (comparison.holdsFor(given, steps)) {
        return true;
      }
    }
    return false;
  }
}
