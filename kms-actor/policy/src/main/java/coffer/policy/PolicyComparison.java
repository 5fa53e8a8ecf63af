package coffer.policy;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides from their text whether policies treat two resources alike, for every caller and request.
 * It errs on the side of "no": statements that mean the same in other words count as different.
 *
 * @param differingKeys the beginnings, in lower case, of the condition keys whose values differ
 *     between the two resources
 */
public record PolicyComparison(
    String action, String firstArn, String secondArn, Set<String> differingKeys) {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^}]*}");

  /** What remains of a statement once it is known to cover the action and the resource. */
  private record Rule(boolean allow, Optional<PrincipalPattern> principal, Set<Clause> clauses) {}

  private record Clause(
      ConditionOperator operator,
      Condition.Quantifier quantifier,
      boolean ifExists,
      String key,
      Set<String> values) {
    Clause(Condition condition) {
      this(
          condition.operator(),
          condition.quantifier(),
          condition.ifExists(),
          condition.key(),
          Set.copyOf(condition.values()));
    }
  }

  /** Whether one policy decides on the first resource as the other does on the second. */
  public boolean alike(PolicyDocument onFirst, PolicyDocument onSecond) {
    var rules = rules(onFirst, firstArn);
    return rules.isPresent() && rules.equals(rules(onSecond, secondArn));
  }

  /** Returns nothing if a statement could tell the resources apart by a variable or condition. */
  private Optional<Set<Rule>> rules(PolicyDocument policy, String arn) {
    var rules = new HashSet<Rule>();
    for (var statement : policy.statements()) {
      if (!statement.namesAction(action, Steps.unlimited())) {
        continue;
      }
      var matching =
          statement.resources().stream()
              .filter(pattern -> Wildcard.matches(VARIABLE.matcher(pattern).replaceAll("*"), arn))
              .toList();
      if (matching.stream().anyMatch(PolicyVariables::areIn)) {
        return Optional.empty();
      }
      if (matching.isEmpty() == statement.notResources()) {
        if (statement.keys().anyMatch(key -> differingKeys.stream().anyMatch(key::startsWith))) {
          return Optional.empty();
        }
        var clauses = statement.conditions().stream().map(Clause::new).collect(Collectors.toSet());
        rules.add(new Rule(statement.allow(), statement.principal(), clauses));
      }
    }
    return Optional.of(rules);
  }
}
