package coffer.node.importer.policy;

import coffer.http.s3.access.UserPolicies;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** One operator applied to one condition key. */
record Condition(String operator, String key, List<String> values) {
  static final String USER_NAME = "aws:username";
  static final Condition ANONYMOUS =
      new Condition("StringEquals", "aws:PrincipalType", List.of("Anonymous"));

  /** Keys that both stores have, but with other values. */
  private static final Set<String> DIFFERENT =
      Set.of("aws:principaltype", "s3:x-amz-server-side-encryption-aws-kms-key-id");

  /** The conditions of one of MinIO's statements; empty if the element is malformed. */
  static Optional<List<Condition>> of(JsonNode element) {
    var all = new ArrayList<Condition>();
    if (!element.isObject() && !element.isMissingNode() && !element.isNull()) {
      return Optional.empty();
    }
    for (var operator : element.properties()) {
      if (!operator.getValue().isObject()) {
        return Optional.empty();
      }
      for (var test : operator.getValue().properties()) {
        var key = test.getKey().equalsIgnoreCase("aws:userid") ? USER_NAME : test.getKey();
        var values = PolicyJson.texts(test.getValue()).stream().map(Condition::withUserName);
        all.add(new Condition(operator.getKey(), key, values.toList()));
      }
    }
    all.sort(Comparator.comparing(Condition::operator).thenComparing(Condition::key));
    boolean distinct =
        all.stream().map(one -> List.of(one.operator, one.key)).distinct().count() == all.size();
    return distinct ? Optional.of(all) : Optional.empty();
  }

  /** In MinIO the ID of a user is its name. */
  static String withUserName(String text) {
    return text.replace("${aws:userid}", "${" + USER_NAME + "}");
  }

  /** Why Coffer cannot test this as MinIO does; empty if it can. */
  Optional<String> refusal() {
    return DIFFERENT.contains(key.toLowerCase(Locale.ROOT))
        ? Optional.of("the condition key " + key + " has other values here")
        : refusalWith("s3:*");
  }

  /** Whether requests for an action can have the key. */
  boolean occursWith(String action) {
    return refusalWith(action).isEmpty();
  }

  private Optional<String> refusalWith(String action) {
    var probe = new Statement(false, List.of(action), false, List.of("*"), List.of(this));
    return PolicyJson.refusal(PolicyJson.document(List.of(probe.json())), UserPolicies::check);
  }

  boolean holdsWithoutKey() {
    if (operator.endsWith("Null")) {
      return values.contains("true");
    }
    return operator.endsWith("IfExists")
        || (operator.contains("Not") != operator.startsWith("ForAllValues:"));
  }
}
