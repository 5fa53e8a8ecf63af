package coffer.policy;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * The condition operators of IAM, which compare a value of the request with a value of the policy.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_condition_operators.html">IAM:
 *     condition operators</a>
 */
enum ConditionOperator {
  StringEquals(Operand.TEXT),
  StringNotEquals(Operand.TEXT),
  StringEqualsIgnoreCase(Operand.TEXT),
  StringNotEqualsIgnoreCase(Operand.TEXT),
  StringLike(Operand.TEXT),
  StringNotLike(Operand.TEXT),
  NumericEquals(Operand.NUMBER),
  NumericNotEquals(Operand.NUMBER),
  NumericLessThan(Operand.NUMBER),
  NumericLessThanEquals(Operand.NUMBER),
  NumericGreaterThan(Operand.NUMBER),
  NumericGreaterThanEquals(Operand.NUMBER),
  DateEquals(Operand.DATE),
  DateNotEquals(Operand.DATE),
  DateLessThan(Operand.DATE),
  DateLessThanEquals(Operand.DATE),
  DateGreaterThan(Operand.DATE),
  DateGreaterThanEquals(Operand.DATE),
  Bool(Operand.BOOL),
  IpAddress(Operand.IP_ADDRESS),
  NotIpAddress(Operand.IP_ADDRESS),
  ArnEquals(Operand.ARN),
  ArnLike(Operand.ARN),
  ArnNotEquals(Operand.ARN),
  ArnNotLike(Operand.ARN),
  Null(Operand.ANYTHING);

  private static final int ADDRESS_STEPS = 200;

  private final Operand operand;

  ConditionOperator(Operand operand) {
    this.operand = operand;
  }

  /** The type of value that an operator compares. */
  enum Operand {
    /** Any value: the operator only tests whether the key is present. */
    ANYTHING,
    TEXT,
    NUMBER,
    DATE,
    BOOL,
    IP_ADDRESS,
    ARN
  }

  /** A value of a policy, parsed once and ready for comparison. */
  @FunctionalInterface
  interface Comparison {
    /**
     * The comparison before negation; the caller inverts the result for a {@link #negated}
     * operator.
     */
    boolean holdsFor(String given, Steps steps);

    /** A comparison with a text, which ends at once if the lengths differ. */
    static Comparison ofText(String value, Predicate<String> same) {
      return (given, steps) -> {
        steps.take(given.length() == value.length() ? given.length() : 0);
        return same.test(given);
      };
    }

    /** A comparison that has to parse the request's value. */
    static Comparison parsing(long parserSteps, Predicate<String> holds) {
      return (given, steps) -> {
        steps.take(parserSteps + given.length());
        return holds.test(given);
      };
    }
  }

  static Optional<ConditionOperator> named(String name) {
    for (var operator : values()) {
      if (operator.name().equalsIgnoreCase(name)) {
        return Optional.of(operator);
      }
    }
    return Optional.empty();
  }

  Operand operand() {
    return operand;
  }

  /**
   * Whether this is a negated operator. It holds when the positive operator holds for none of the
   * policy's values, and therefore also when the key is absent.
   */
  boolean negated() {
    return switch (this) {
      case StringNotEquals,
          StringNotEqualsIgnoreCase,
          StringNotLike,
          NumericNotEquals,
          DateNotEquals,
          NotIpAddress,
          ArnNotEquals,
          ArnNotLike ->
          true;
      case StringEquals,
          StringEqualsIgnoreCase,
          StringLike,
          NumericEquals,
          NumericLessThan,
          NumericLessThanEquals,
          NumericGreaterThan,
          NumericGreaterThanEquals,
          DateEquals,
          DateLessThan,
          DateLessThanEquals,
          DateGreaterThan,
          DateGreaterThanEquals,
          Bool,
          IpAddress,
          ArnEquals,
          ArnLike,
          Null ->
          false;
    };
  }

  /** Whether {@code *} and {@code ?} are wildcards in the policy's values. */
  boolean takesPatterns() {
    return this == StringLike || this == StringNotLike || operand == Operand.ARN;
  }

  /** Parses a value of a policy; empty if the value is invalid for this operator. */
  Optional<Comparison> comparison(String value) {
    return switch (this) {
      case StringEquals, StringNotEquals -> Optional.of(Comparison.ofText(value, value::equals));
      case StringEqualsIgnoreCase, StringNotEqualsIgnoreCase ->
          Optional.of(Comparison.ofText(value, value::equalsIgnoreCase));
      case StringLike, StringNotLike ->
          Optional.of((given, steps) -> Wildcard.matches(value, given, false, steps));
      case ArnEquals, ArnLike, ArnNotEquals, ArnNotLike -> Optional.of(ArnPattern.of(value));
      case NumericEquals, NumericNotEquals -> ValueOrder.ofNumber(value, sign -> sign == 0);
      case NumericLessThan -> ValueOrder.ofNumber(value, sign -> sign < 0);
      case NumericLessThanEquals -> ValueOrder.ofNumber(value, sign -> sign <= 0);
      case NumericGreaterThan -> ValueOrder.ofNumber(value, sign -> sign > 0);
      case NumericGreaterThanEquals -> ValueOrder.ofNumber(value, sign -> sign >= 0);
      case DateEquals, DateNotEquals -> ValueOrder.ofDate(value, sign -> sign == 0);
      case DateLessThan -> ValueOrder.ofDate(value, sign -> sign < 0);
      case DateLessThanEquals -> ValueOrder.ofDate(value, sign -> sign <= 0);
      case DateGreaterThan -> ValueOrder.ofDate(value, sign -> sign > 0);
      case DateGreaterThanEquals -> ValueOrder.ofDate(value, sign -> sign >= 0);
      case Bool, Null ->
          value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")
              ? Optional.of(Comparison.ofText(value, value::equalsIgnoreCase))
              : Optional.empty();
      case IpAddress, NotIpAddress ->
          Cidr.parse(value).map(block -> Comparison.parsing(ADDRESS_STEPS, block::contains));
    };
  }
}
