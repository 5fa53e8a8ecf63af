package coffer.http.sqs;

import coffer.http.iam.StsError;
import coffer.http.iam.StsForm;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.operation.Fields;
import coffer.store.text.XmlWriter;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * AWS's query protocol, which older SDKs use: a form in, XML out. Lists and maps are flat in both,
 * so their elements have the singular of the name in the JSON protocol.
 */
record QueryProtocol(S3Request request) implements Protocol {
  private static final String NAMESPACE = "http://queue.amazonaws.com/doc/2012-11-05/";

  /** Such as {@code AttributeName.1} or {@code Tag.2.Key}. A single one may lack its number. */
  private static final Pattern ELEMENT =
      Pattern.compile(
          "(AttributeName|MessageSystemAttributeName|TagKey|Attribute|Tag|\\w+BatchRequestEntry)"
              + "s?((?:\\.[0-9]+)?)((?:\\.[A-Za-z]+)?)");

  /** An element of a list or map. */
  private record Element(String name, String number) {}

  @Override
  public Asked read(byte[] body) {
    var form = StsForm.of(request, body);
    var members = JsonNodeFactory.instance.objectNode();
    if (!request.rawPath().equals("/")) {
      members.put("QueueUrl", request.rawPath());
    }
    var elements = new LinkedHashMap<Element, ObjectNode>();
    Stream.concat(form.body().parameters().stream(), form.query().parameters().stream())
        .forEach(
            parameter -> {
              var parts = ELEMENT.matcher(parameter.name());
              if (parts.matches()) {
                elements
                    .computeIfAbsent(
                        new Element(parts.group(1), parts.group(2)), any -> members.objectNode())
                    .put(parts.group(3).replace(".", ""), parameter.value());
              } else if (!parameter.name().equals("Entries")) {
                members.put(parameter.name(), parameter.value());
              }
            });
    elements.forEach((element, fields) -> add(members, element.name(), fields));
    if (form.action().isEmpty()) {
      throw Parameters.missing("Action");
    }
    return new Asked(form.action(), new Parameters(members));
  }

  private static void add(ObjectNode members, String name, ObjectNode fields) {
    if (name.equals("Attribute") || name.equals("Tag")) {
      var key = new Parameters(fields).required(keyOf(name));
      members.withObjectProperty(name + "s").put(key, fields.path("Value").asText());
    } else if (name.endsWith("Entry")) {
      members.withArrayProperty("Entries").add(fields);
    } else {
      members.withArrayProperty(name + "s").add(fields.path("").asText());
    }
  }

  private static String keyOf(String entry) {
    return entry.equals("Tag") ? "Key" : "Name";
  }

  @Override
  public S3Response answer(String operation, Fields result) {
    var xml = XmlWriter.document(operation + "Response", NAMESPACE).open(operation + "Result");
    write(operation, result, xml);
    xml.close().open("ResponseMetadata").text("RequestId", request.requestId());
    return response(200, xml);
  }

  private static void write(String operation, Fields structure, XmlWriter xml) {
    structure.values().forEach((name, value) -> write(operation, name, value, xml));
  }

  private static void write(String operation, String name, Object value, XmlWriter xml) {
    switch (value) {
      case Fields structure -> {
        write(operation, structure, xml.open(name));
        xml.close();
      }
      case List<?> list ->
          list.forEach(element -> write(operation, singular(operation, name), element, xml));
      case Map<?, ?> map -> {
        var entry = singular(operation, name);
        map.forEach(
            (key, text) ->
                xml.open(entry)
                    .text(keyOf(entry), key.toString())
                    .text("Value", text.toString())
                    .close());
      }
      default -> xml.text(name, value.toString());
    }
  }

  private static String singular(String operation, String name) {
    return switch (name) {
      case "Successful" -> operation + "ResultEntry";
      case "Failed" -> "BatchResultErrorEntry";
      default -> name.substring(0, name.length() - 1);
    };
  }

  @Override
  public S3Response refusal(String type, StsError error) {
    return response(error.status(), error.xml(NAMESPACE, request.requestId()));
  }

  private static S3Response response(int status, XmlWriter xml) {
    return new S3Response(
        status, Map.of("Content-Type", "text/xml"), new S3Response.Whole(xml.bytes()));
  }
}
