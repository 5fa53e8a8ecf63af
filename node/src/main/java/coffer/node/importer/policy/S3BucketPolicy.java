package coffer.node.importer.policy;

import coffer.http.s3.access.S3Table;
import coffer.policy.PolicyDocument;
import coffer.policy.Wildcard;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The statements of a bucket policy with the meaning that AWS gives them. */
record S3BucketPolicy(Consumer<PolicyDocument> rules, String account, Findings findings) {

  private static final Pattern ACCOUNT = Pattern.compile("(?<=[\":])[0-9]{12}(?=[\":])");

  /** The statement without the actions that do not exist here; empty if nothing is left. */
  Optional<JsonNode> translated(JsonNode original) {
    boolean allow = PolicyJson.allows(original);
    ObjectNode statement = original.deepCopy();
    if (statement.has("Action")) {
      var kept = new ArrayList<String>();
      for (var action : PolicyJson.members(statement.path("Action"))) {
        if (exists(action.asText())) {
          kept.add(action.asText());
        } else {
          findings.absent(allow, action.asText());
        }
      }
      if (kept.isEmpty()) {
        return Optional.empty();
      }
      if (kept.size() < PolicyJson.members(statement.path("Action")).size()) {
        kept.forEach(statement.putArray("Action")::add);
      }
    }
    var refusal = PolicyJson.refusal(PolicyJson.document(List.of(statement)), rules);
    if (refusal.isPresent()) {
      findings.lost(allow, refusal.get());
      return Optional.empty();
    }
    ACCOUNT
        .matcher(statement.path("Principal").toString() + statement.path("NotPrincipal"))
        .results()
        .filter(found -> !found.group().equals(account))
        .forEach(
            found ->
                findings.notes.add(
                    "it names the account " + found.group() + ", which is not the bucket's"));
    return Optional.of(statement);
  }

  private static boolean exists(String pattern) {
    return known().anyMatch(name -> Wildcard.matchesIgnoringCase(pattern, name));
  }

  private static Stream<String> known() {
    return S3Table.TABLE.actionNames().stream().map(name -> "s3:" + name);
  }
}
