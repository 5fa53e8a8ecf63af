package coffer.policy;

import coffer.cache.Caches;
import com.github.benmanes.caffeine.cache.Cache;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Parsed policies and configurations by their text, since requests need them often and they rarely
 * change. All kinds of documents share one bound of bytes. Requests that need a new short document
 * at the same time wait for one of them to parse it. Thread-safe.
 */
public final class ParsedDocuments<T> {
  private static final int HEAP_DIVISOR = 32;

  /** The objects that an element of XML or a value of JSON becomes, without its characters. */
  private static final int TOKEN_BYTES = 80;

  /** A longer document is parsed outside the cache's lock, which other documents share. */
  private static final int LOCKED_LENGTH_MAX = 32 * 1024;

  /** A document that was replaced must give way to its successor, however often it was used. */
  private static final Duration IDLE_MAX = Duration.ofMinutes(1);

  private static final Cache<Source, Object> PARSED =
      Caches.<Source, Object>ofHeap(HEAP_DIVISOR, (source, _) -> bytes(source.text()))
          .expireAfterAccess(IDLE_MAX)
          .build();

  private static final ParsedDocuments<PolicyDocument> POLICIES =
      new ParsedDocuments<>(PolicyDocument::parse);

  private record Source(ParsedDocuments<?> kind, String text) {}

  private final Function<String, T> parser;

  /**
   * @param parser its exceptions reach the caller, and are not cached. It must not use a {@code
   *     ParsedDocuments} itself.
   */
  public ParsedDocuments(Function<String, T> parser) {
    this.parser = parser;
  }

  /** The policies of all services, except for trust policies. */
  public static ParsedDocuments<PolicyDocument> policies() {
    return POLICIES;
  }

  @SuppressWarnings("unchecked") // Only this instance's parser makes the values of its sources.
  public T of(String text) {
    var source = new Source(this, text);
    if (text.length() <= LOCKED_LENGTH_MAX) {
      return (T) PARSED.get(source, _ -> parser.apply(text));
    }
    var value = ifParsed(text).orElseGet(() -> parser.apply(text));
    return (T) PARSED.get(source, _ -> value);
  }

  /** Never parses or waits. */
  @SuppressWarnings("unchecked") // As above.
  public Optional<T> ifParsed(String text) {
    return Optional.ofNullable((T) PARSED.getIfPresent(new Source(this, text)));
  }

  /** An estimate of the memory of a text in JSON or XML together with what is parsed from it. */
  public static long bytes(String text) {
    long tokens = 0;
    int characterBytes = 1;
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '<' || c == ',' || c == '{' || c == ':') {
        tokens++;
      } else if (c > 0xFF) {
        characterBytes = 2;
      }
    }
    return 2L * characterBytes * text.length() + TOKEN_BYTES * tokens;
  }
}
