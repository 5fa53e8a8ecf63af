package coffer.policy;

import coffer.policy.ServiceTable.Action;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The semantic checks of new policies of buckets, keys and users. A policy that names an unknown
 * action, resource or condition key is rejected with a message that names the faulty element: its
 * Allow would not do what its author meant, and its Deny might never apply. Messages begin with the
 * text that S3 uses.
 *
 * <p>A statement can name several actions. In a Deny, each of them must support the statement's
 * resources and condition keys; in an Allow one is enough, because the others merely grant nothing.
 */
public final class PolicyRules {
  /** The claims that a session keeps of its token, after the host and path of the issuer. */
  private static final Pattern CLAIM =
      Pattern.compile(
          "(localhost|[a-z0-9-]+\\.[a-z0-9.-]+|[a-z0-9-]+(?=:[0-9]|/))(:[0-9]+)?(/.*)?:(sub|aud|amr)");

  private final List<ServiceTable<?>> services;
  private final List<Known> actions;
  private final boolean ofIdentity;
  private final boolean eachAction;

  private PolicyRules(List<ServiceTable<?>> services, boolean ofIdentity, boolean eachAction) {
    this.services = List.copyOf(services);
    this.actions =
        services.stream()
            .flatMap(table -> table.actions().entrySet().stream().map(one -> Known.of(table, one)))
            .toList();
    this.ofIdentity = ofIdentity;
    this.eachAction = eachAction;
  }

  /**
   * The rules for bucket policies. As in S3, each action of an Allow must support the resources and
   * condition keys, too.
   */
  public static PolicyRules ofBucket(ServiceTable<?> service) {
    return new PolicyRules(List.of(service), false, true);
  }

  /** The rules for key policies. */
  public static PolicyRules ofKey(ServiceTable<?> service) {
    return new PolicyRules(List.of(service), false, false);
  }

  /**
   * The rules for identity policies, which may name the actions of all AWS services, including
   * those that Coffer does not offer.
   */
  public static PolicyRules ofIdentity(List<ServiceTable<?>> services) {
    return new PolicyRules(services, true, false);
  }

  /** Checks an identity policy, which may name any resource. */
  public void check(PolicyDocument policy) {
    check(policy, "*", pattern -> true);
  }

  /**
   * @param itself the ARN that the resource {@code *} stands for
   * @param own whether the policy may name a given {@code Resource}
   * @throws PolicySyntaxException naming the first invalid element
   */
  public void check(PolicyDocument policy, String itself, Predicate<String> own) {
    for (var statement : policy.statements()) {
      checkPrincipal(statement);
      var elements = statement.actions().stream().map(this::element).toList();
      for (var resource : statement.resources()) {
        if (!own.test(resource)) {
          throw refused("Policy has invalid resource", resource);
        }
      }
      if (statement.notActions()) {
        elements = List.of(allBut(statement.actions()));
      }
      checkResources(statement, elements, itself);
      for (var condition : statement.conditions()) {
        checkCondition(statement, condition, elements);
      }
    }
  }

  private void checkPrincipal(Statement statement) {
    if (ofIdentity && statement.principal().isPresent()) {
      throw new PolicySyntaxException("Policy document should not specify a principal.");
    }
    if (!ofIdentity && statement.principal().isEmpty()) {
      throw new PolicySyntaxException("Missing required field Principal");
    }
    statement
        .principal()
        .filter(principal -> !principal.impossible().isEmpty())
        .ifPresent(
            principal -> {
              throw refused("Invalid principal in policy", principal.impossible().getFirst());
            });
  }

  /**
   * An action and the table of its service.
   *
   * @param name in lower case, without the service prefix
   */
  private record Known(ServiceTable<?> service, String name, String fullName, ResourceType about) {
    static Known of(ServiceTable<?> service, Map.Entry<String, Action> action) {
      var name = action.getKey();
      return new Known(service, name, service.service() + ":" + name, action.getValue().about());
    }

    boolean has(@Nullable ConditionKey<?> key) {
      return key != null && key.isOf(name);
    }
  }

  /**
   * The actions matched by one action pattern of a statement.
   *
   * @param actions their places among all actions
   * @param elsewhere whether the pattern also, or only, matches actions of services that Coffer
   *     does not offer
   */
  private record Element(String pattern, BitSet actions, boolean elsewhere) {}

  private Element element(String pattern) {
    if (pattern.equals("*")) {
      return new Element(pattern, known(any -> true), ofIdentity);
    }
    int colon = pattern.indexOf(':');
    var service = pattern.substring(0, colon).toLowerCase(Locale.ROOT);
    boolean exists = AwsServices.has(service) || Statement.ADMIN_PREFIX.equals(service + ":");
    if (ofIdentity && exists && !hasTableOf(service)) {
      return new Element(pattern, new BitSet(), true);
    }
    var found = known(one -> matches(pattern, one));
    if (found.isEmpty()) {
      throw refused("Policy has invalid action", pattern);
    }
    return new Element(pattern, found, false);
  }

  private boolean hasTableOf(String service) {
    return services.stream().anyMatch(table -> table.service().equals(service));
  }

  private Element allBut(List<String> patterns) {
    var left = known(one -> patterns.stream().noneMatch(pattern -> matches(pattern, one)));
    return new Element("NotAction", left, ofIdentity);
  }

  private static boolean matches(String pattern, Known one) {
    return Wildcard.matchesIgnoringCase(pattern, one.fullName());
  }

  private BitSet known(Predicate<Known> wanted) {
    var found = new BitSet(actions.size());
    for (int at = 0; at < actions.size(); at++) {
      found.set(at, wanted.test(actions.get(at)));
    }
    return found;
  }

  private void checkResources(Statement statement, List<Element> elements, String itself) {
    // An Allow of kms:CreateKey in a key policy has no effect, yet is common.
    boolean harmless = !ofIdentity && !eachAction && statement.allow();
    if (statement.notResources() || harmless) {
      return;
    }
    var resources =
        statement.resources().stream().map(one -> one.equals("*") ? itself : one).toList();
    var named = new HashMap<ResourceType, Boolean>();
    require(
        statement,
        elements,
        one ->
            named.computeIfAbsent(
                one.about(), type -> resources.stream().anyMatch(type::mayBeNamedBy)),
        "Action does not apply to any resource(s) in statement");
  }

  private void checkCondition(Statement statement, Condition condition, List<Element> elements) {
    var key = condition.key();
    var byService = new HashMap<ServiceTable<?>, ConditionKey<?>>();
    for (var service : services) {
      if (service.isUnsupported(key)) {
        throw refused("Policy has a condition key that is not supported here", key);
      }
      var found = service.key(key);
      if (found.isPresent()) {
        byService.put(service, found.get());
        checkType(condition, found.get().type());
      }
    }
    if (byService.isEmpty()) {
      int colon = key.indexOf(':');
      boolean elsewhere =
          elements.stream().anyMatch(Element::elsewhere)
              && colon > 0
              && !key.startsWith("aws:")
              && services.stream().noneMatch(one -> key.startsWith(one.service() + ":"));
      if (!elsewhere && !isClaim(key)) {
        throw refused("Policy has an invalid condition key", key);
      }
      return;
    }
    require(
        statement,
        elements,
        one -> one.has(byService.get(one.service())),
        "Conditions do not apply to combination of actions and resources in statement");
  }

  static boolean isClaim(String key) {
    return CLAIM.matcher(key).matches();
  }

  private static void checkType(Condition condition, ConditionType type) {
    var operator = condition.operator();
    if (!type.accepts(operator)) {
      throw refused("Invalid Condition type : " + operator + " cannot compare", condition.key());
    }
    if (operator == ConditionOperator.StringEquals) {
      for (var value : condition.values()) {
        if (!type.canBe(value)) {
          throw refused("Condition " + condition.key() + " can never have the value", value);
        }
      }
    }
  }

  /**
   * Checks that every action of a Deny, or at least one action of an Allow, satisfies the
   * predicate.
   */
  private void require(
      Statement statement, List<Element> elements, Predicate<Known> possible, String message) {
    boolean each = eachAction || !statement.allow();
    // Each action is tested once, however many patterns match it.
    var fitting = known(possible);
    boolean one = false;
    String impossible = "";
    for (var element : elements) {
      if (element.elsewhere() || element.actions().intersects(fitting)) {
        one = true;
      } else {
        impossible = element.pattern();
      }
    }
    if (!impossible.isEmpty() && (each || !one)) {
      throw refused(message, impossible);
    }
  }

  private static PolicySyntaxException refused(String message, String value) {
    return new PolicySyntaxException(message + ": " + PolicyParser.abbreviated(value));
  }
}
