package coffer.node.importer.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** A translated statement, without its principal. */
record Statement(
    boolean allow,
    List<String> actions,
    boolean notResources,
    List<String> resources,
    List<Condition> conditions) {
  Statement withActions(List<String> others) {
    return new Statement(allow, others, notResources, resources, conditions);
  }

  Statement withResources(List<String> others) {
    return new Statement(allow, actions, notResources, others, conditions);
  }

  Statement withConditions(List<Condition> others) {
    return new Statement(allow, actions, notResources, resources, others);
  }

  ObjectNode json() {
    var json = PolicyJson.JSON.createObjectNode().put("Effect", allow ? "Allow" : "Deny");
    actions.forEach(json.putArray("Action")::add);
    resources.forEach(json.putArray(notResources ? "NotResource" : "Resource")::add);
    for (var one : conditions) {
      var tests = json.withObjectProperty("Condition").withObjectProperty(one.operator());
      one.values().forEach(tests.putArray(one.key())::add);
    }
    return json;
  }
}
