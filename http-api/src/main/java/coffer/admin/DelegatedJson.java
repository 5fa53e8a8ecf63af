package coffer.admin;

import coffer.iam.operation.Fields;
import coffer.store.text.XmlElement;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The translation between the documents of IAM and S3 and the JSON of {@link DelegatedRoutes}. */
public final class DelegatedJson {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The elements of S3's answers that repeat, by the name of their parent. */
  private static final Map<String, List<String>> LISTS =
      Map.of(
          "ListSessionsResult", List.of("Gap", "Session"),
          "EndSessionsResult", List.of("UnconfirmedNode"),
          "ReplicationStatus", List.of("Rule"),
          "Rule", List.of("LeftOut"),
          "Buckets", List.of("Bucket"));

  private static final Set<String> NUMBERS =
      Set.of(
          "Bytes",
          "Objects",
          "Waiting",
          "LagBytes",
          "LagSeconds",
          "Dropped",
          "Failed",
          "Versions",
          "Compared",
          "Differed");
  private static final Set<String> FLAGS =
      Set.of("IsComplete", "IsConfirmed", "Searching", "Restored", "Finished");

  /** The elements that may have no children, and are no text. */
  private static final Set<String> STRUCTURES =
      Set.of("QuotaConfiguration", "ReplicationStatus", "Buckets");

  private DelegatedJson() {}

  /** The name of a member in JSON. A leading abbreviation, as in {@code ID}, stays as it is. */
  public static String member(String element) {
    return element.length() < 2 || Character.isUpperCase(element.charAt(1))
        ? element
        : Character.toLowerCase(element.charAt(0)) + element.substring(1);
  }

  /** The reverse of {@link #member}. */
  public static String element(String member) {
    return Character.toUpperCase(member.charAt(0)) + member.substring(1);
  }

  /** An answer of IAM, or a value in it. */
  public static JsonNode ofIam(Object value) {
    return switch (value) {
      case Fields structure -> {
        var object = NODES.objectNode();
        structure.values().forEach((name, content) -> object.set(member(name), ofIam(content)));
        yield object;
      }
      case List<?> members ->
          NODES.arrayNode().addAll(members.stream().map(DelegatedJson::ofIam).toList());
      case Boolean flag -> NODES.booleanNode(flag);
      case Number number -> NODES.numberNode(number.longValue());
      case Instant time -> NODES.textNode(time.truncatedTo(ChronoUnit.SECONDS).toString());
      default -> NODES.textNode(value.toString());
    };
  }

  /** An answer of S3, or an element in it. */
  public static JsonNode ofS3(XmlElement element) {
    var name = element.name();
    if (element.children().isEmpty() && !STRUCTURES.contains(name)) {
      if (NUMBERS.contains(name)) {
        return NODES.numberNode(Long.parseLong(element.text()));
      }
      return FLAGS.contains(name)
          ? NODES.booleanNode(Boolean.parseBoolean(element.text()))
          : NODES.textNode(element.text());
    }
    var object = NODES.objectNode();
    LISTS.getOrDefault(name, List.of()).forEach(list -> object.putArray(member(list)));
    for (var child : element.children()) {
      if (object.get(member(child.name())) instanceof ArrayNode list) {
        list.add(ofS3(child));
      } else {
        object.set(member(child.name()), ofS3(child));
      }
    }
    return object;
  }

  /** The reverse of {@link #ofIam}: the element that IAM would have sent. */
  public static XmlElement toIam(String name, JsonNode value) {
    var children = new ArrayList<XmlElement>();
    if (value.isArray()) {
      value.forEach(one -> children.add(toIam("member", one)));
    }
    value.properties().forEach(one -> children.add(toIam(element(one.getKey()), one.getValue())));
    return new XmlElement(name, value.asText(), children);
  }

  /** The reverse of {@link #ofS3}. */
  public static XmlElement toS3(String name, JsonNode value) {
    var children = new ArrayList<XmlElement>();
    for (var member : value.properties()) {
      Iterable<JsonNode> values =
          member.getValue().isArray() ? member.getValue() : List.of(member.getValue());
      values.forEach(one -> children.add(toS3(element(member.getKey()), one)));
    }
    return new XmlElement(name, value.asText(), children);
  }
}
