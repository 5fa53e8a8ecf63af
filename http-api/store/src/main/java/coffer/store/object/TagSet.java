package coffer.store.object;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.text.PercentCoding;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tags of an object or bucket, in the order given by the client. See the AWS page "Categorizing
 * your objects using tags".
 */
public record TagSet(Map<String, String> tags) {
  /** The request header with tags, also used as their name in the stored metadata. */
  public static final String HEADER = "x-amz-tagging";

  /** Maximum number of tags of an object. */
  public static final int OF_OBJECT_MAX = 10;

  /** Maximum number of tags of a bucket. */
  public static final int OF_BUCKET_MAX = 50;

  /** No tags. */
  public static final TagSet NONE = new TagSet(Map.of());

  /** Decimal digits, and other numbers such as Roman ones and fractions. */
  private static final Set<Integer> NUMBERS =
      Set.of(
          (int) Character.DECIMAL_DIGIT_NUMBER,
          (int) Character.LETTER_NUMBER,
          (int) Character.OTHER_NUMBER);

  private static final int KEY_CHARS_MAX = 128;
  private static final int VALUE_CHARS_MAX = 256;

  /** Preserves the order of the tags. */
  public TagSet {
    tags = Collections.unmodifiableMap(new LinkedHashMap<>(tags));
  }

  /** Returns the tags of a stored object. */
  public static TagSet of(ObjectInfo object) {
    return ofHeader(object.headers().getOrDefault(HEADER, ""));
  }

  /**
   * Parses the header of a request. Fails like {@link #ofHeader}, and for characters that tags
   * cannot have.
   */
  public static TagSet ofRequest(String header) {
    for (var tag : header.split("&")) {
      if (tag.indexOf('=') != tag.lastIndexOf('=')) {
        throw malformed(header);
      }
    }
    var set = ofHeader(header);
    set.tags.forEach(TagSet::requireCharacters);
    return set;
  }

  /**
   * Parses tags in the form of a query, {@code a=b&c=d}; fails with InvalidTag, or with BadRequest
   * if there are too many.
   */
  public static TagSet ofHeader(String header) {
    var tags = new LinkedHashMap<String, String>();
    for (var tag : header.split("&")) {
      if (!tag.isEmpty()) {
        var equals = tag.indexOf('=');
        var key = decoded(header, equals < 0 ? tag : tag.substring(0, equals));
        if (tags.containsKey(key)) {
          throw malformed(header);
        }
        add(tags, key, equals < 0 ? "" : decoded(header, tag.substring(equals + 1)));
      }
    }
    return bounded(tags, OF_OBJECT_MAX);
  }

  private static String decoded(String header, String text) {
    return PercentCoding.decode(text, true).orElseThrow(() -> malformed(header));
  }

  private static StoreException malformed(String header) {
    return new StoreException(
        Failure.INVALID_ARGUMENT,
        "The header 'x-amz-tagging' shall be encoded as UTF-8 then URLEncoded URL query"
            + " parameters without tag name duplicates.",
        Map.of("ArgumentName", HEADER, "ArgumentValue", header));
  }

  /**
   * Converts validated {@code Tag} elements.
   *
   * @param max maximum number of tags
   */
  public static TagSet of(XmlElement set, int max) {
    var tags = new LinkedHashMap<String, String>();
    for (var tag : set.children()) {
      var key = tag.childText("Key").orElseThrow();
      var value = tag.childText("Value").orElseThrow();
      requireCharacters(key, value);
      add(tags, key, value);
    }
    return bounded(tags, max);
  }

  /**
   * Fails with InvalidTag for characters that AWS does not accept. Not applied to stored tags,
   * which earlier releases accepted with any.
   */
  private static void requireCharacters(String key, String value) {
    if (!hasValidCharacters(key)) {
      throw invalid("The TagKey you have provided is invalid", key);
    }
    if (!hasValidCharacters(value)) {
      throw new StoreException(
          Failure.INVALID_TAG,
          "The TagValue you have provided is invalid",
          Map.of("TagKey", key, "TagValue", value));
    }
  }

  private static boolean hasValidCharacters(String text) {
    return text.codePoints()
        .allMatch(
            c ->
                Character.isLetter(c)
                    || Character.isSpaceChar(c)
                    || NUMBERS.contains(Character.getType(c))
                    || "_.:/=+-@".indexOf(c) >= 0);
  }

  private static void add(Map<String, String> tags, String key, String value) {
    if (key.startsWith("aws:")) {
      throw invalid("Your TagKey cannot be prefixed with aws:", key);
    }
    if (key.isEmpty() || key.length() > KEY_CHARS_MAX) {
      throw invalid("The TagKey you have provided is invalid", key);
    }
    if (value.length() > VALUE_CHARS_MAX) {
      throw invalid("The TagValue you have provided is invalid", key);
    }
    if (tags.putIfAbsent(key, value) != null) {
      throw invalid("Cannot provide multiple Tags with the same key", key);
    }
  }

  private static StoreException invalid(String message, String key) {
    return new StoreException(Failure.INVALID_TAG, message, Map.of("TagKey", key));
  }

  private static TagSet bounded(Map<String, String> tags, int max) {
    if (tags.size() > max) {
      throw new StoreException(Failure.TOO_MANY_TAGS, "There cannot be more than " + max + " tags");
    }
    return new TagSet(tags);
  }

  /** Returns the header value, the inverse of {@link #ofHeader}. */
  public String header() {
    return tags.entrySet().stream()
        .map(
            tag ->
                PercentCoding.encode(tag.getKey(), false)
                    + "="
                    + PercentCoding.encode(tag.getValue(), false))
        .collect(Collectors.joining("&"));
  }

  /** Returns the XML document. */
  public byte[] xml() {
    var xml = XmlWriter.document("Tagging").open("TagSet");
    tags.forEach((key, value) -> xml.open("Tag").text("Key", key).text("Value", value).close());
    return xml.bytes();
  }
}
