package coffer.store.text;

import java.util.List;
import java.util.Optional;

/**
 * A parsed XML element, without namespaces. Since documents come from untrusted clients, only UTF-8
 * is accepted, without a DOCTYPE or custom entities, and depth and size are limited.
 *
 * @param name the local name
 * @param text the element's character data, verbatim; empty for white space between children
 * @param attributes names of unexpected attributes; {@code xsi:type} and similar ones are omitted
 */
public record XmlElement(
    String name, String text, List<XmlElement> children, List<String> attributes) {

  public XmlElement {
    children = List.copyOf(children);
    attributes = List.copyOf(attributes);
  }

  public XmlElement(String name, String text, List<XmlElement> children) {
    this(name, text, children, List.of());
  }

  /**
   * Parses a document without validating its elements, for stored documents that were accepted
   * earlier. Fails with MalformedXML, also if the root element is not {@code root}. For request
   * bodies use {@link XmlSchema#read}.
   */
  public static XmlElement parse(byte[] document, String root) {
    return XmlParser.parse(document, root);
  }

  public Optional<XmlElement> child(String name) {
    return children.stream().filter(child -> child.name().equals(name)).findFirst();
  }

  public List<XmlElement> children(String name) {
    return children.stream().filter(child -> child.name().equals(name)).toList();
  }

  public Optional<String> childText(String name) {
    return child(name).map(XmlElement::text);
  }

  XmlElement withText(String changed) {
    return changed.equals(text) ? this : new XmlElement(name, changed, children, attributes);
  }

  XmlElement withChildren(List<XmlElement> changed) {
    return new XmlElement(name, text, changed, attributes);
  }
}
