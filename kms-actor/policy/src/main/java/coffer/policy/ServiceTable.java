package coffer.policy;

import coffer.policy.ConditionKey.Finder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The actions and condition keys of a service: each action with its resource type, each condition
 * key with the finder of its values in a request. {@link PolicyRules} accepts the elements of this
 * table only, and {@link #request} supplies their values. Immutable.
 *
 * @param <F> the context of requests to the service
 */
public final class ServiceTable<F extends RequestContext> {
  private final String service;
  private final Map<String, Action> actions;
  private final Map<String, ConditionKey<F>> keys;
  private final List<ConditionKey<F>> keysWithMembers;
  private final Set<String> unsupportedKeys;

  /** An action: its name without the service prefix, and the type of its resource. */
  record Action(String name, ResourceType about) {}

  private ServiceTable(Builder<F> builder) {
    this.service = builder.service;
    this.actions = Map.copyOf(builder.actions);
    this.keys = Map.copyOf(builder.keys);
    this.keysWithMembers = keys.values().stream().filter(ConditionKey::hasMembers).toList();
    this.unsupportedKeys = Set.copyOf(builder.unsupportedKeys);
  }

  /**
   * Returns a builder of a table.
   *
   * @param service the service prefix of the actions, for example {@code s3}
   */
  public static <F extends RequestContext> Builder<F> of(String service) {
    return new Builder<>(service);
  }

  String service() {
    return service;
  }

  Map<String, Action> actions() {
    return actions;
  }

  /** The names of the actions in lower case, without the service prefix. */
  public Set<String> actionNames() {
    return new TreeSet<>(actions.keySet());
  }

  /**
   * The condition keys that requests to Coffer can have, in lower case; those with members end in
   * {@code /} or {@code :}.
   */
  public Set<String> presentKeys() {
    return keys.values().stream()
        .filter(key -> !key.isAbsent())
        .map(ConditionKey::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Whether AWS defines the key, but Coffer cannot determine its value and therefore rejects it.
   */
  boolean isUnsupported(String key) {
    return unsupportedKeys.contains(key);
  }

  /**
   * @param name in lower case, including the member name, such as that of a tag
   */
  Optional<ConditionKey<F>> key(String name) {
    var exact = keys.get(name);
    if (exact != null) {
      return exact.hasMembers() ? Optional.empty() : Optional.of(exact);
    }
    for (var key : keysWithMembers) {
      if (name.startsWith(key.name())) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /**
   * Builds the authorization request to evaluate policies with.
   *
   * @param action with its service prefix, for example {@code s3:GetObject}
   * @param resource the ARN of the resource
   */
  public AccessRequest request(String action, String resource, F facts) {
    return new AccessRequest(
        facts.principal(),
        action,
        resource,
        key -> values(key, action.substring(action.indexOf(':') + 1), facts));
  }

  private List<String> values(String name, String action, F facts) {
    var key = key(name);
    if (key.isEmpty()) {
      return facts.principal().claim(name);
    }
    if (!key.get().isOf(action.toLowerCase(Locale.ROOT))) {
      return List.of();
    }
    return key.get().finder().find(facts, name.substring(key.get().name().length()));
  }

  /** Builder of a table. Lists of names are strings separated by white space. */
  public static final class Builder<F extends RequestContext> {
    private final String service;
    private final Map<String, Action> actions = new LinkedHashMap<>();
    private final Map<String, ConditionKey<F>> keys = new LinkedHashMap<>();
    private final Set<String> unsupportedKeys = new TreeSet<>();

    private Builder(String service) {
      this.service = service;
      for (var key : GlobalKeys.ALL) {
        keys.put(key.name(), new ConditionKey<>(key.name(), key.type(), Set.of(), key.finder()));
      }
    }

    public Builder<F> actions(ResourceType about, String names) {
      for (var name : split(names)) {
        actions.put(name.toLowerCase(Locale.ROOT), new Action(name, about));
      }
      return this;
    }

    /** Adds a key that applies to all actions. */
    public Builder<F> key(String name, ConditionType type, Finder<? super F> finder) {
      return key(name, type, "", finder);
    }

    /**
     * Adds a key that applies to some actions; replaces a global key of the same name.
     *
     * @param name ends in {@code /} or {@code :} if a member name follows, such as that of a tag
     * @param actions without their service prefix
     * @throws IllegalArgumentException for an action that is not in the table
     */
    public Builder<F> key(
        String name, ConditionType type, String actions, Finder<? super F> finder) {
      var of = new TreeSet<String>();
      for (var action : split(actions)) {
        var lower = action.toLowerCase(Locale.ROOT);
        if (!this.actions.containsKey(lower)) {
          throw new IllegalArgumentException(service + " has no action " + action);
        }
        of.add(lower);
      }
      var lower = name.toLowerCase(Locale.ROOT);
      keys.put(lower, new ConditionKey<>(lower, type, of, finder));
      return this;
    }

    /**
     * Adds keys that no request to Coffer has, because the AWS feature behind them does not exist
     * here.
     *
     * @param names the keys
     * @param actions those that they apply to on AWS
     */
    public Builder<F> absentKeys(ConditionType type, String names, String actions) {
      for (var name : split(names)) {
        key(name, type, actions, ConditionKey.never());
      }
      return this;
    }

    /** Adds keys of AWS that are rejected, because Coffer cannot determine their values. */
    public Builder<F> unsupportedKeys(String names) {
      for (var name : split(names)) {
        unsupportedKeys.add(name.toLowerCase(Locale.ROOT));
      }
      return this;
    }

    public ServiceTable<F> build() {
      return new ServiceTable<>(this);
    }

    private static List<String> split(String names) {
      var all = new ArrayList<String>();
      for (var name : names.split("\\s+")) {
        if (!name.isEmpty()) {
          all.add(name);
        }
      }
      return all;
    }
  }
}
