package coffer.store.text;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;

/**
 * The schema of an XML element: its permitted children or text. {@code XmlBodies} defines a tree of
 * schemas for each request body. Unknown, repeated, misplaced or contradictory elements are
 * rejected with MalformedXML and the name of the element. If they were ignored, a rule with a
 * misspelt element would have no effect, or apply to everything.
 *
 * <p>Children may appear in any order, as in S3, because some SDKs write them in the order of the
 * application's map.
 *
 * @param min minimum number of occurrences
 * @param max maximum number of occurrences
 */
public record XmlSchema(String name, int min, int max, Content content) {
  private static final int QUOTED_CHARS_MAX = 64;

  /** The content of an element. */
  private sealed interface Content {}

  /** Text of a given type. */
  private record Text(XmlType type) implements Content {}

  /** Child elements, each with its own number of occurrences. */
  private record Fields(List<XmlSchema> fields) implements Content {}

  /**
   * A choice of one child element.
   *
   * @param required whether a child is required
   */
  private record OneOf(List<XmlSchema> kinds, boolean required) implements Content {}

  /** A required element with text. */
  public static XmlSchema text(String name, XmlType type) {
    return new XmlSchema(name, 1, 1, new Text(type));
  }

  /** A required element with child elements. */
  public static XmlSchema element(String name, XmlSchema... fields) {
    return new XmlSchema(name, 1, 1, new Fields(List.of(fields)));
  }

  /** A required element with exactly one of the given children. */
  public static XmlSchema choice(String name, XmlSchema... kinds) {
    return new XmlSchema(name, 1, 1, new OneOf(List.of(kinds), true));
  }

  /** A required element with at most one of the given children. */
  public static XmlSchema choiceOrNothing(String name, XmlSchema... kinds) {
    return new XmlSchema(name, 1, 1, new OneOf(List.of(kinds), false));
  }

  /** Returns a copy that may be omitted. */
  public XmlSchema optional() {
    return times(0, 1);
  }

  /** Returns a copy with the given number of occurrences. */
  public XmlSchema times(int least, int most) {
    return new XmlSchema(name, least, most, content);
  }

  /**
   * Parses and validates a body with this root element; fails with MalformedXML.
   *
   * @return the root element; texts of all types except {@link XmlType#STRING} have no leading and
   *     trailing white space
   */
  public XmlElement read(byte[] body) {
    return checked(XmlParser.parse(body, name));
  }

  private XmlElement checked(XmlElement element) {
    if (!element.attributes().isEmpty()) {
      throw malformed(name + " has no attribute " + quoted(element.attributes().getFirst()));
    }
    return switch (content) {
      case Text(var type) -> {
        if (!element.children().isEmpty()) {
          throw malformed(name + " holds text, not " + first(element));
        }
        yield element.withText(type.read(name, element.text()));
      }
      case Fields(var fields) -> {
        requireNoText(element);
        var children = element.children().stream().map(child -> field(fields, child)).toList();
        for (var field : fields) {
          field.requireCount(name, element);
        }
        yield element.withChildren(children);
      }
      case OneOf(var kinds, var required) -> {
        requireNoText(element);
        if (element.children().size() > 1) {
          var second = quoted(element.children().get(1).name());
          throw malformed(
              name + " holds one element: " + second + " stands beside " + first(element));
        }
        if (required && element.children().isEmpty()) {
          throw malformed(name + " is empty");
        }
        yield element.withChildren(
            element.children().stream().map(child -> field(kinds, child)).toList());
      }
    };
  }

  private XmlElement field(List<XmlSchema> fields, XmlElement child) {
    for (var field : fields) {
      if (field.name.equals(child.name())) {
        return field.checked(child);
      }
    }
    throw malformed(name + " has no element " + quoted(child.name()));
  }

  private void requireCount(String parent, XmlElement element) {
    int count = 0;
    for (var child : element.children()) {
      if (child.name().equals(name)) {
        count++;
      }
    }
    if (count < min) {
      throw malformed(parent + " lacks " + name);
    }
    if (count > max) {
      throw malformed(
          max == 1
              ? parent + " has more than one " + name
              : parent + " has more than " + max + " elements " + name);
    }
  }

  private void requireNoText(XmlElement element) {
    if (!element.text().isBlank()) {
      throw malformed(name + " holds elements, not text");
    }
  }

  private static String first(XmlElement element) {
    return quoted(element.children().getFirst().name());
  }

  /** Truncates client input for error messages. */
  static String quoted(String text) {
    return text.length() <= QUOTED_CHARS_MAX ? text : text.substring(0, QUOTED_CHARS_MAX) + "...";
  }

  /**
   * Creates the error for an invalid body.
   *
   * @param cause the reason, which names the element
   */
  public static StoreException malformed(String cause) {
    return new StoreException(
        Failure.MALFORMED_DOCUMENT, Failure.MALFORMED_DOCUMENT.message() + ": " + cause);
  }
}
