package coffer.store.text;

import static coffer.store.text.XmlSchema.malformed;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * The characters of an XML document in UTF-8, decoded as the parser asks for them. The parser
 * buffers a comment or an attribute whole, so the distance between two tags is limited. Fails with
 * MalformedXML.
 */
final class XmlCharacters extends Reader {
  /** No document that earlier releases stored is longer. */
  static final int TEXT_CHARS_MAX = 2 << 20;

  /** The parser reads ahead by less than this. */
  private static final int AHEAD_CHARS = 32 << 10;

  private final Reader decoded;
  private int sinceTag;

  XmlCharacters(byte[] document) {
    boolean mark =
        document.length >= 3
            && document[0] == (byte) 0xEF
            && document[1] == (byte) 0xBB
            && document[2] == (byte) 0xBF;
    int from = mark ? 3 : 0;
    decoded =
        new InputStreamReader(
            new ByteArrayInputStream(document, from, document.length - from),
            StandardCharsets.UTF_8.newDecoder());
  }

  /** Notes that the parser has reached the end of a tag. */
  void passedTag() {
    sinceTag = 0;
  }

  static void checkText(int characters) {
    if (characters > TEXT_CHARS_MAX) {
      throw malformed(
          "it has a text, tag or comment of more than " + TEXT_CHARS_MAX + " characters");
    }
  }

  @Override
  public int read(char[] into, int offset, int length) throws IOException {
    checkText(sinceTag - AHEAD_CHARS);
    try {
      int count = decoded.read(into, offset, length);
      sinceTag += Math.max(count, 0);
      return count;
    } catch (CharacterCodingException notUtf8) {
      throw malformed("it is not in UTF-8");
    }
  }

  @Override
  public void close() throws IOException {
    decoded.close();
  }
}
