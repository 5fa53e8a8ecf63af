package coffer.store.text;

import static coffer.store.text.XmlSchema.malformed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.MissingResourceException;
import javax.xml.XMLConstants;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** Parser of untrusted XML documents. All errors are MalformedXML. */
final class XmlParser {
  /** Twice as many as in a CompleteMultipartUpload with 10,000 parts and two checksums each. */
  private static final int ELEMENTS_MAX = 100_000;

  private static final int DEPTH_MAX = 32;
  private static final int BYTES_MAX = 16 * 1024 * 1024;

  private XmlParser() {}

  /**
   * An open element. Its text and children are at the end of buffers that all elements share.
   *
   * @param textFrom where its text begins
   * @param childrenFrom where its children begin
   */
  private record OpenElement(String name, List<String> attributes, int textFrom, int childrenFrom) {

    /** Takes its content out of the buffers. White space between children is dropped. */
    XmlElement close(StringBuilder texts, List<XmlElement> elements) {
      var own = elements.subList(childrenFrom, elements.size());
      var children = own.isEmpty() ? List.<XmlElement>of() : List.copyOf(own);
      var text = texts.substring(textFrom);
      own.clear();
      texts.setLength(textFrom);
      return new XmlElement(
          name, children.isEmpty() || !text.isBlank() ? text : "", children, attributes);
    }
  }

  static XmlElement parse(byte[] document, String root) {
    if (document.length > BYTES_MAX) {
      throw malformed("it is longer than " + BYTES_MAX + " bytes");
    }
    try {
      var characters = new XmlCharacters(document);
      var reader = factory().createXMLStreamReader(characters);
      try {
        var element = read(reader, characters);
        if (!element.name().equals(root)) {
          throw malformed(
              "it begins with " + XmlSchema.quoted(element.name()) + " and not with " + root);
        }
        return element;
      } finally {
        reader.close();
      }
    } catch (MissingResourceException inDocumentType) {
      // The JDK lacks the message for an invalid character in a document type that it skips.
      throw malformed("it has a document type or an entity of its own");
    } catch (XMLStreamException broken) {
      throw malformed("it is not well-formed" + place(broken.getLocation()));
    }
  }

  private static String place(@Nullable Location location) {
    return location == null || location.getLineNumber() < 1
        ? ""
        : " at line " + location.getLineNumber() + ", column " + location.getColumnNumber();
  }

  private static XMLInputFactory factory() {
    var factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
    // The JDK counts each &amp; against these, and permits 100,000. No other entity is expanded.
    factory.setProperty("jdk.xml.totalEntitySizeLimit", BYTES_MAX);
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", BYTES_MAX);
    return factory;
  }

  private static XmlElement read(XMLStreamReader reader, XmlCharacters characters)
      throws XMLStreamException {
    checkDeclaration(reader);
    var begun = new ArrayDeque<OpenElement>();
    var texts = new StringBuilder();
    var closed = new ArrayList<XmlElement>();
    int elements = 0;
    while (reader.hasNext()) {
      switch (reader.next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          characters.passedTag();
          if (++elements > ELEMENTS_MAX) {
            throw malformed("it has more than " + ELEMENTS_MAX + " elements");
          }
          if (begun.size() >= DEPTH_MAX) {
            throw malformed("it has more than " + DEPTH_MAX + " elements within each other");
          }
          begun.push(
              new OpenElement(
                  reader.getLocalName(), attributes(reader), texts.length(), closed.size()));
        }
        case XMLStreamConstants.END_ELEMENT -> {
          characters.passedTag();
          closed.add(begun.pop().close(texts, closed));
        }
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE -> {
          var within = begun.peek();
          if (within != null) {
            XmlCharacters.checkText(texts.length() - within.textFrom() + reader.getTextLength());
            texts.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
          }
        }
        case XMLStreamConstants.DTD, XMLStreamConstants.ENTITY_REFERENCE ->
            throw malformed("it has a document type or an entity of its own");
        default -> {} // comments, processing instructions, the end
      }
    }
    if (closed.isEmpty()) {
      throw malformed("it is empty");
    }
    return closed.getFirst();
  }

  /**
   * The names of unexpected attributes. Expected are those of XML itself and of XML Schema
   * instances, such as the type of a grantee.
   */
  private static List<String> attributes(XMLStreamReader reader) {
    int count = reader.getAttributeCount();
    if (count == 0) {
      return List.of();
    }
    var names = new ArrayList<String>();
    for (int at = 0; at < count; at++) {
      var namespace = reader.getAttributeNamespace(at);
      if (!XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI.equals(namespace)
          && !XMLConstants.XML_NS_URI.equals(namespace)) {
        names.add(reader.getAttributeLocalName(at));
      }
    }
    return names;
  }

  /**
   * Rejects documents that declare a different XML version or encoding than the one they were
   * decoded with.
   */
  private static void checkDeclaration(XMLStreamReader reader) {
    var version = reader.getVersion();
    var encoding = reader.getCharacterEncodingScheme();
    if (version != null && !version.equals("1.0")
        || encoding != null && !encoding.equalsIgnoreCase("UTF-8")) {
      throw malformed("it says that it is not XML 1.0 in UTF-8");
    }
  }
}
