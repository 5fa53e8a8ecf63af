package coffer.store.text;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Writer of small XML 1.0 documents in UTF-8. Text is escaped. A carriage return becomes a
 * character reference, because parsers would convert it to a line feed. Characters that XML 1.0
 * cannot represent (most control characters, unpaired surrogates, U+FFFE) are replaced by U+FFFD,
 * so that the document stays readable, except in {@linkplain #listing listings}. Element names come
 * from the code and are not checked. Not thread-safe.
 */
public final class XmlWriter {
  private static final String NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";

  private static final String SCHEMA_INSTANCE = "http://www.w3.org/2001/XMLSchema-instance";

  /**
   * The prepared start and end tags of an element, for documents that repeat it thousands of times.
   */
  public static final class Tag {
    private final String start;
    private final String end;

    public Tag(String name) {
      start = '<' + name + '>';
      end = "</" + name + '>';
    }
  }

  /**
   * Longer text is encoded in pieces. At once, that would take up to ten times the document's size.
   */
  private static final int PIECE_CHARS = 512 * 1024;

  private final List<byte[]> pieces = new ArrayList<>();
  private final StringBuilder out = new StringBuilder(512);
  private final Deque<String> open = new ArrayDeque<>();

  private boolean lossless;

  private XmlWriter() {
    out.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
  }

  /** Starts a document in the namespace of S3. */
  public static XmlWriter document(String root) {
    return document(root, NAMESPACE);
  }

  /**
   * Starts a listing, whose keys must not be changed. As on AWS, what XML 1.0 cannot represent
   * becomes a character reference all the same. Strict parsers refuse that, and their clients ask
   * for {@code encoding-type=url}.
   */
  public static XmlWriter listing(String root) {
    var writer = document(root);
    writer.lossless = true;
    return writer;
  }

  /** Starts a document in another namespace, such as that of STS or IAM. */
  public static XmlWriter document(String root, String namespace) {
    var writer = new XmlWriter();
    writer.out.append('<').append(root).append(" xmlns=\"");
    writer.escape(namespace);
    writer.out.append("\">");
    writer.open.push(root);
    return writer;
  }

  /** Starts a document without a namespace, such as an error. */
  public static XmlWriter plainDocument(String root) {
    return new XmlWriter().open(root);
  }

  public XmlWriter open(String name) {
    out.append('<').append(name).append('>');
    open.push(name);
    return this;
  }

  /** Opens an element with the attribute {@code xsi:type}, such as a grantee. */
  public XmlWriter openTyped(String name, String type) {
    out.append('<').append(name).append(" xmlns:xsi=\"").append(SCHEMA_INSTANCE);
    out.append("\" xsi:type=\"").append(type).append("\">");
    open.push(name);
    return this;
  }

  /** Closes the innermost open element. */
  public XmlWriter close() {
    out.append("</").append(open.pop()).append('>');
    if (out.length() > PIECE_CHARS) {
      pieces.add(encoded());
      out.setLength(0);
    }
    return this;
  }

  public XmlWriter text(String name, String value) {
    out.append('<').append(name).append('>');
    escape(value);
    out.append("</").append(name).append('>');
    return this;
  }

  /** Writes a text element with prepared tags. */
  public XmlWriter text(Tag tag, String value) {
    out.append(tag.start);
    escape(value);
    out.append(tag.end);
    return this;
  }

  /** As {@link #text(Tag, String)}, for a number, a date or a constant, which needs no escapes. */
  public XmlWriter plain(Tag tag, String value) {
    out.append(tag.start).append(value).append(tag.end);
    return this;
  }

  /**
   * Ensures the capacity for a document of the given length, which avoids repeated reallocation.
   */
  public XmlWriter expect(int characters) {
    out.ensureCapacity(characters);
    return this;
  }

  /** Writes an element if the value is present. */
  public XmlWriter text(String name, Optional<String> value) {
    return value.isPresent() ? text(name, value.get()) : this;
  }

  /** Writes a parsed element, without attributes. */
  public XmlWriter element(XmlElement element) {
    if (element.children().isEmpty()) {
      return text(element.name(), element.text());
    }
    open(element.name());
    element.children().forEach(this::element);
    return close();
  }

  /** Closes all open elements and returns the document in UTF-8. */
  public byte[] bytes() {
    while (!open.isEmpty()) {
      close();
    }
    var last = encoded();
    if (pieces.isEmpty()) {
      return last;
    }
    var all =
        ByteBuffer.allocate(pieces.stream().mapToInt(piece -> piece.length).sum() + last.length);
    pieces.forEach(all::put);
    return all.put(last).array();
  }

  private byte[] encoded() {
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Escapes text. Sequences of plain characters are copied at once, because listings have thousands
   * of texts.
   */
  private void escape(String value) {
    int plain = 0;
    int at = 0;
    while (at < value.length()) {
      char next = value.charAt(at);
      if (isPlain(next)) {
        at++;
        continue;
      }
      out.append(value, plain, at);
      int point = value.codePointAt(at);
      at += Character.charCount(point);
      plain = at;
      switch (point) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '"' -> out.append("&quot;");
        case '\r' -> out.append("&#13;");
        default -> append(point);
      }
    }
    out.append(value, plain, at);
  }

  private void append(int point) {
    if (isXmlChar(point)) {
      out.appendCodePoint(point);
    } else if (lossless) {
      out.append("&#x").append(Integer.toHexString(point)).append(';');
    } else {
      out.appendCodePoint(0xFFFD);
    }
  }

  private static boolean isPlain(char unit) {
    return unit >= ' '
        && unit < Character.MIN_SURROGATE
        && unit != '&'
        && unit != '<'
        && unit != '>'
        && unit != '"';
  }

  /** The production Char of XML 1.0, section 2.2. */
  private static boolean isXmlChar(int point) {
    return point == '\t'
        || point == '\n'
        || point >= 0x20 && point <= 0xD7FF
        || point >= 0xE000 && point <= 0xFFFD
        || point >= 0x10000;
  }
}
