package coffer.store.bucket;

import coffer.policy.ParsedDocuments;
import java.util.Optional;
import java.util.function.Function;

/**
 * A kind of document of buckets that can be long, with what has been parsed of it. Thread-safe.
 *
 * @param <T> what it is parsed to; immutable
 */
public final class BucketDocument<T> {
  private final Function<Bucket, Optional<String>> text;
  private final ParsedDocuments<T> parsed;

  public BucketDocument(Function<Bucket, Optional<String>> text, Function<String, T> parser) {
    this.text = text;
    this.parsed = new ParsedDocuments<>(parser);
  }

  /** The number of characters; 0 if the bucket has no such document. */
  public int length(Bucket bucket) {
    return text.apply(bucket).map(String::length).orElse(0);
  }

  /** Empty unless the bucket has such a document, and that need not be parsed. */
  public Optional<T> ifParsed(Bucket bucket) {
    return text.apply(bucket).flatMap(parsed::ifParsed);
  }

  /** Can take tens of milliseconds, so requests leave it to {@code RuleParsing}. */
  public Optional<T> parse(Bucket bucket) {
    return text.apply(bucket).map(parsed::of);
  }
}
