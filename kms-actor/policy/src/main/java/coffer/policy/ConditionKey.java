package coffer.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A condition key: its type, the actions it applies to, and the finder of its values in a request.
 *
 * @param name in lower case, for example {@code s3:prefix}; ends in {@code /} or {@code :} if a
 *     member name follows, such as that of a tag
 * @param actions in lower case, without the service prefix; empty for all actions
 * @param finder the finder of the values in a request
 * @param <F> the request context of the service
 */
public record ConditionKey<F>(
    String name, ConditionType type, Set<String> actions, Finder<? super F> finder) {

  private static final Finder<Object> NEVER = (facts, member) -> List.of();

  /** A finder of the values that a request has for a key. */
  @FunctionalInterface
  public interface Finder<F> {
    /**
     * @param member the member name after the key's prefix, in lower case
     * @return empty when the request does not have the key
     */
    List<String> find(F facts, String member);
  }

  public ConditionKey {
    actions = Set.copyOf(actions);
  }

  boolean hasMembers() {
    return name.endsWith("/") || name.endsWith(":");
  }

  /**
   * @param action in lower case, without the service prefix
   */
  boolean isOf(String action) {
    return actions.isEmpty() || actions.contains(action);
  }

  /**
   * The finder of a key that no request to Coffer has, because the AWS feature behind it does not
   * exist here.
   */
  public static Finder<Object> never() {
    return NEVER;
  }

  /** Whether no request has this key: its finder is {@link #never}. */
  boolean isAbsent() {
    return finder == NEVER;
  }

  /** The finder of a key that every request has. */
  public static <F> Finder<F> always(Function<F, String> value) {
    return (facts, member) -> List.of(value.apply(facts));
  }

  /** The finder of a key that only some requests have. */
  public static <F> Finder<F> maybe(Function<F, Optional<String>> value) {
    return (facts, member) -> value.apply(facts).map(List::of).orElse(List.of());
  }

  /** The finder of a key with members, whose names are compared without regard to case. */
  public static <F> Finder<F> member(Function<F, Map<String, String>> values) {
    return (facts, member) -> {
      var found = new ArrayList<String>(1);
      values
          .apply(facts)
          .forEach(
              (name, value) -> {
                if (name.toLowerCase(Locale.ROOT).equals(member)) {
                  found.add(value);
                }
              });
      return found;
    };
  }
}
