package coffer.lab.gateway;

import java.io.ByteArrayOutputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;

/** The beginning of a body that passes, as text or XML. Not thread-safe. */
final class Document implements Consumer<ByteBuffer> {
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private final int bytesMax;

  Document(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  @Override
  public void accept(ByteBuffer bytes) {
    var next = new byte[Math.min(bytes.remaining(), bytesMax - kept.size())];
    bytes.get(next);
    kept.writeBytes(next);
  }

  String text() {
    return kept.toString(StandardCharsets.UTF_8);
  }

  /** Returns the texts of all elements of a name; empty if the body is no whole XML document. */
  Optional<List<String>> elements(String name) {
    var factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    var texts = new ArrayList<String>();
    try {
      var reader = factory.createXMLStreamReader(new StringReader(text().strip()));
      while (reader.hasNext()) {
        if (reader.next() == XMLStreamConstants.START_ELEMENT
            && reader.getLocalName().equals(name)) {
          texts.add(reader.getElementText());
        }
      }
      return Optional.of(texts);
    } catch (XMLStreamException malformed) {
      return Optional.empty();
    }
  }

  /** Returns the text of the first element of a name; empty if there is none. */
  String first(String name) {
    return elements(name).flatMap(texts -> texts.stream().findFirst()).orElse("");
  }
}
