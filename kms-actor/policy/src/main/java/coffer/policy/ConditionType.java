package coffer.policy;

/** The type of a condition key, which determines the operators that it can be used with. */
public enum ConditionType {
  /** Free text chosen by the client, such as the value of a tag; any operator may be used. */
  TEXT,
  /** A keyword, a name or an ID. */
  STRING,
  NUMERIC,
  DATE,
  BOOL,
  IP_ADDRESS,
  ARN;

  /** Whether the operator can be used with keys of this type. */
  boolean accepts(ConditionOperator operator) {
    return this == TEXT
        || switch (operator.operand()) {
          case ANYTHING, TEXT -> true;
          case NUMBER -> this == NUMERIC || this == DATE;
          case DATE -> this == DATE;
          case BOOL -> this == BOOL;
          case IP_ADDRESS -> this == IP_ADDRESS;
          case ARN -> this == ARN || this == STRING;
        };
  }

  /** Whether a key of this type can have {@code value}, compared as text. */
  boolean canBe(String value) {
    return switch (this) {
      case BOOL -> value.equals("true") || value.equals("false");
      case IP_ADDRESS -> value.indexOf('/') < 0;
      case TEXT, STRING, NUMERIC, DATE, ARN -> true;
    };
  }
}
