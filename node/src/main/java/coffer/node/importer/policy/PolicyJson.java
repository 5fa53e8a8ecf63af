package coffer.node.importer.policy;

import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The JSON of policies that Coffer's own parser may refuse. */
final class PolicyJson {
  static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** MinIO writes {@code ID}. */
  private static final Set<String> ELEMENTS = Set.of("Version", "Id", "ID", "Statement");

  private PolicyJson() {}

  /** The statements of a policy; none, with a finding, if the text is not one. */
  static List<JsonNode> statements(String json, Findings findings) {
    try {
      var policy = JSON.readTree(json);
      if (policy.has("Statement") && hasOnly(policy, ELEMENTS)) {
        var statements = members(policy.path("Statement"));
        if (statements.stream().allMatch(PolicyJson::hasEffect)) {
          return statements;
        }
      }
      findings.unusable("the document is not a policy");
    } catch (JsonProcessingException malformed) {
      findings.unusable("the document is not well-formed JSON");
    }
    return List.of();
  }

  static boolean hasOnly(JsonNode object, Set<String> elements) {
    return object.properties().stream().allMatch(one -> elements.contains(one.getKey()));
  }

  private static boolean hasEffect(JsonNode statement) {
    return allows(statement) || statement.path("Effect").asText().equals("Deny");
  }

  static boolean allows(JsonNode statement) {
    return statement.path("Effect").asText().equals("Allow");
  }

  /** The members of a list, or a single value. */
  static List<JsonNode> members(JsonNode node) {
    var members = new ArrayList<JsonNode>();
    if (node.isArray()) {
      node.forEach(members::add);
    } else if (!node.isMissingNode() && !node.isNull()) {
      members.add(node);
    }
    return members;
  }

  /** Sorted, because MinIO writes its sets in another order each time. */
  static List<String> texts(JsonNode node) {
    return members(node).stream().map(JsonNode::asText).distinct().sorted().toList();
  }

  static String document(List<? extends JsonNode> statements) {
    var policy = JSON.createObjectNode().put("Version", "2012-10-17");
    policy.putArray("Statement").addAll(statements);
    return policy.toString();
  }

  /** Why Coffer would refuse a policy; empty if it accepts it. */
  static Optional<String> refusal(String json, Consumer<PolicyDocument> rules) {
    try {
      rules.accept(PolicyDocument.parse(json));
      return Optional.empty();
    } catch (PolicySyntaxException refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }
}
