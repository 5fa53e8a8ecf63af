package coffer.http.declared;

import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The translation of a bucket configuration from the JSON of the AWS CLI into the XML of S3. It
 * keeps unknown members, so that the schema of the request refuses them.
 */
final class CliJson {
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9-]{0,63}");

  /** The members whose elements have another name. Each item of a list becomes an element. */
  private static final Map<String, String> ELEMENTS =
      Map.ofEntries(
          Map.entry("Rules", "Rule"),
          Map.entry("Tags", "Tag"),
          Map.entry("Transitions", "Transition"),
          Map.entry("NoncurrentVersionTransitions", "NoncurrentVersionTransition"),
          Map.entry("QueueConfigurations", "QueueConfiguration"),
          Map.entry("TopicConfigurations", "TopicConfiguration"),
          Map.entry("LambdaFunctionConfigurations", "CloudFunctionConfiguration"),
          Map.entry("QueueArn", "Queue"),
          Map.entry("TopicArn", "Topic"),
          Map.entry("LambdaFunctionArn", "CloudFunction"),
          Map.entry("Events", "Event"),
          Map.entry("FilterRules", "FilterRule"));

  private CliJson() {}

  /** Fails with a {@link Refusal} for anything but a JSON object. */
  static byte[] xml(String root, String json) {
    var tree = Comparables.tree(json);
    if (!tree.isObject()) {
      throw new Refusal("Expected an object as for the AWS CLI, or none.");
    }
    var xml = XmlWriter.document(root);
    element(root, tree).children().forEach(xml::element);
    return xml.bytes();
  }

  private static XmlElement element(String name, JsonNode value) {
    if (value.isArray() || value.isNull()) {
      throw new Refusal(name + " has no valid value.");
    }
    var children = new ArrayList<XmlElement>();
    for (var member : value.properties()) {
      var items =
          member.getValue().isArray()
              ? member.getValue().valueStream().toList()
              : List.of(member.getValue());
      items.forEach(item -> children.add(element(elementName(name, member.getKey()), item)));
    }
    return new XmlElement(name, value.asText(), children);
  }

  private static String elementName(String parent, String member) {
    if (!NAME.matcher(member).matches()) {
      throw new Refusal(parent + " has a member with an invalid name.");
    }
    return parent.equals("Filter") && member.equals("Key")
        ? "S3Key"
        : ELEMENTS.getOrDefault(member, member);
  }
}
