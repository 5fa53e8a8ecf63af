package coffer.node.client.copy;

import coffer.http.s3.header.EncodedWords;
import coffer.http.s3.header.ObjectHeaders;
import coffer.node.client.listing.State;
import coffer.store.checksum.Hashes;
import coffer.store.object.TagSet;
import coffer.store.text.Ascii;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The headers and parameters with which a version is written to another store. Pure functions. */
public final class CopyHeaders {
  public static final String MD5 = "content-md5";
  public static final String ENCRYPTION = "x-amz-server-side-encryption";
  public static final String KMS_KEY = ENCRYPTION + "-aws-kms-key-id";
  public static final String USER = ObjectHeaders.METADATA_PREFIX;

  /** Why a version under SSE-C is never copied. */
  public static final String NEEDS_KEY =
      "it is encrypted with SSE-C, and only its owner has the key";

  private static final Set<String> SYSTEM =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-type",
          "expires",
          ObjectHeaders.WEBSITE_REDIRECT);
  private static final Pattern MD5_ETAG = Pattern.compile("[0-9a-f]{32}");

  /** Some stores turn these into spaces before they check a signature, and others do not. */
  private static final Pattern ODD_SPACE = Pattern.compile("[\\p{IsWhite_Space}&&[^ ]]");

  private CopyHeaders() {}

  /** Whether a header is metadata that a client has stored with the object. */
  public static boolean isMetadata(String name) {
    return name.startsWith(USER) || SYSTEM.contains(name);
  }

  /** The metadata in a store's answer, decoded, and in a form in which two stores' are equal. */
  public static Map<String, String> metadataIn(Map<String, String> headers) {
    var kept = new TreeMap<String, String>();
    headers.forEach(
        (name, value) -> {
          if (name.startsWith(USER)) {
            kept.put(name, EncodedWords.decode(value));
          } else if (SYSTEM.contains(name) && !value.isEmpty()) {
            kept.put(name, value);
          }
        });
    kept.putIfAbsent("content-type", ObjectHeaders.DEFAULT_CONTENT_TYPE);
    kept.computeIfPresent(
        "content-encoding",
        (name, value) -> {
          var codings = ObjectHeaders.contentEncoding(List.of(value));
          return codings.isEmpty() ? null : codings;
        });
    return kept;
  }

  /** The metadata among decoded headers, for a write to a Coffer, which takes UTF-8. */
  public static Map<String, String> forCoffer(Map<String, String> headers) {
    return encoded(headers, _ -> false);
  }

  /**
   * The same for any other store. User metadata that is not ASCII goes in encoded words, as S3
   * returns it. If that would exceed the limit of its size, only values that need it are encoded.
   */
  public static Map<String, String> forAnyStore(Map<String, String> headers) {
    var ascii = encoded(headers, value -> !Ascii.only(value, c -> c >= ' ' && c <= '~'));
    int bytes =
        ascii.entrySet().stream()
            .filter(one -> one.getKey().startsWith(USER))
            .mapToInt(one -> one.getKey().length() + one.getValue().length())
            .sum();
    return bytes <= ObjectHeaders.MAX_METADATA_BYTES
        ? ascii
        : encoded(headers, ODD_SPACE.asPredicate());
  }

  private static Map<String, String> encoded(
      Map<String, String> headers, Predicate<String> needsWord) {
    var metadata = new HashMap<String, String>();
    headers.forEach(
        (name, value) -> {
          if (name.startsWith(USER) && (needsWord.test(value) || !EncodedWords.survives(value))) {
            metadata.put(name, EncodedWords.asWord(value));
          } else if (isMetadata(name)) {
            metadata.put(name, value);
          }
        });
    return metadata;
  }

  /** Tags and lock. */
  public static Map<String, String> of(State state) {
    var headers = new HashMap<>(state.lock().in(Map.of()));
    if (!state.tags().tags().isEmpty()) {
      headers.put(TagSet.HEADER, state.tags().header());
    }
    return headers;
  }

  /** The parameters of an operation of Coffer that keeps the id and the time of a version. */
  public static Map<String, String> provenance(
      String subresource, String position, String sourceVersion, Instant time) {
    return new HashMap<>(
        Map.of(
            subresource,
            "",
            "position",
            position,
            "source-version-id",
            sourceVersion,
            "last-modified",
            time.toString()));
  }

  /** The value of {@code content-md5} for an ETag that has the form of an MD5. */
  public static Optional<String> md5OfEtag(String etag) {
    return Optional.of(etag)
        .filter(MD5_ETAG.asMatchPredicate())
        .map(hex -> Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex)));
  }

  /** The headers of a document, with the checksum that stores require. */
  public static Map<String, String> ofDocument(byte[] document) {
    return Map.of(MD5, Base64.getEncoder().encodeToString(Hashes.md5().digest(document)));
  }
}
