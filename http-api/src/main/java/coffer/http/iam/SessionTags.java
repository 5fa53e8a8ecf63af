package coffer.http.iam;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamParameters;
import coffer.policy.Principal;
import coffer.policy.Principal.TemporarySession;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The tags of a session, as on the IAM page "Pass session tags in AWS STS". Keys keep their case,
 * but are compared without it.
 *
 * @param transitiveKeys those of the tags that pass to every later session of a role chain
 */
record SessionTags(Map<String, String> values, Set<String> transitiveKeys) {
  static final SessionTags NONE = new SessionTags(Map.of(), Set.of());

  private static final int MAX = 50;
  private static final Pattern KEY = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]{1,128}");
  private static final Pattern VALUE = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]{0,256}");

  SessionTags {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
    transitiveKeys = Set.copyOf(transitiveKeys);
  }

  /** The parameter {@code Tags}, with the keys that are to be transitive. */
  static SessionTags of(IamParameters parameters, List<String> transitiveKeys) {
    var tags =
        parameters.structures("Tags").stream()
            .map(tag -> Map.entry(tag.required("Key", 128), tag.optional("Value").orElse("")))
            .toList();
    return of(tags, transitiveKeys);
  }

  /**
   * @throws IamException ValidationError, InvalidParameterValue
   */
  static SessionTags of(List<Map.Entry<String, String>> tags, List<String> transitiveKeys) {
    requireFew("Tags", tags);
    requireFew("TransitiveTagKeys", transitiveKeys);
    var values = new HashMap<String, String>();
    var spellings = new HashMap<String, String>();
    for (var tag : tags) {
      requireValid(tag.getKey(), tag.getValue());
      if (spellings.put(folded(tag.getKey()), tag.getKey()) != null) {
        throw invalid("Duplicate tag keys found. Please note that Tag keys are case insensitive.");
      }
      values.put(tag.getKey(), tag.getValue());
    }
    var transitive = new HashSet<String>();
    for (var key : transitiveKeys) {
      var spelling = spellings.get(folded(key));
      if (spelling == null) {
        throw invalid("Each of the TransitiveTagKeys must be included in the requested tags.");
      }
      transitive.add(spelling);
    }
    return new SessionTags(values, transitive);
  }

  /** The transitive tags of a caller's session. */
  static SessionTags passedOnBy(Principal caller) {
    var keys = caller.session().map(TemporarySession::transitiveTagKeys).orElse(Set.of());
    var values = new HashMap<>(caller.tags());
    values.keySet().retainAll(keys);
    return new SessionTags(values, keys);
  }

  /**
   * These tags and those that are inherited from the session before.
   *
   * @throws IamException InvalidParameterValue if one of these would replace an inherited one
   */
  SessionTags inheriting(SessionTags inherited) {
    var taken = inherited.values.keySet().stream().map(SessionTags::folded).toList();
    if (values.keySet().stream().map(SessionTags::folded).anyMatch(taken::contains)) {
      throw invalid(
          "One of the specified transitive tag keys can't be set because it conflicts with a"
              + " transitive tag key from the calling session.");
    }
    var all = new HashMap<>(values);
    all.putAll(inherited.values);
    var transitive = new HashSet<>(transitiveKeys);
    transitive.addAll(inherited.transitiveKeys);
    return new SessionTags(all, transitive);
  }

  private static void requireFew(String name, List<?> members) {
    if (members.size() > MAX) {
      throw IamParameters.violated(name, "Member must have length less than or equal to " + MAX);
    }
  }

  private static void requireValid(String key, String value) {
    if (!KEY.matcher(key).matches() || !VALUE.matcher(value).matches()) {
      throw IamParameters.violated(
          "Tags",
          "Keys must have 1 to 128 and values at most 256 letters, digits, spaces and _.:/=+-@");
    }
    if (folded(key).startsWith("aws:")) {
      throw invalid("The tag keys must not start with aws:, which is reserved.");
    }
  }

  /** The key as {@code aws:PrincipalTag} finds it. */
  private static String folded(String key) {
    return key.toLowerCase(Locale.ROOT);
  }

  private static IamException invalid(String message) {
    return new IamException(Code.InvalidParameterValue, message);
  }
}
