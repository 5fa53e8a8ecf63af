package coffer.http.s3.operation.bucket;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Query;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The pagination of bucket listings, with opaque continuation tokens. */
final class BucketPages {
  private static final int FETCH = 1000;

  /** One of the listings of {@link Buckets}. */
  interface Source {
    CompletionStage<List<Bucket>> list(BucketKind kind, String account, String after, int limit);
  }

  private final Source buckets;

  BucketPages(Source buckets) {
    this.buckets = buckets;
  }

  /**
   * @param next the continuation token; empty on the last page
   */
  record Page(List<Bucket> buckets, Optional<String> next) {}

  /**
   * @param limit maximum number of buckets; 0 gives an empty last page
   */
  CompletionStage<Page> page(
      BucketKind kind, String account, Optional<String> token, String prefix, int limit) {
    var after = token.map(BucketPages::decode).orElse("");
    // Names consist of characters before the tilde, so this is just before all with the prefix.
    var before =
        prefix.isEmpty()
            ? ""
            : prefix.substring(0, prefix.length() - 1)
                + (char) Math.max(prefix.charAt(prefix.length() - 1) - 1, 0)
                + "~";
    return collect(
        kind,
        account,
        before.compareTo(after) > 0 ? before : after,
        prefix,
        limit,
        new ArrayList<>());
  }

  private CompletionStage<Page> collect(
      BucketKind kind, String account, String after, String prefix, int limit, List<Bucket> found) {
    if (limit == 0) {
      return CompletableFuture.completedFuture(new Page(List.of(), Optional.empty()));
    }
    // One more than fits shows whether a page follows.
    int wanted = Math.min(limit - found.size() + 1, FETCH);
    return buckets
        .list(kind, account, after, wanted)
        .thenCompose(
            some -> {
              for (var bucket : some) {
                if (bucket.name().startsWith(prefix)) {
                  if (found.size() == limit) {
                    var next = encode(found.getLast().name());
                    return CompletableFuture.completedFuture(
                        new Page(List.copyOf(found), Optional.of(next)));
                  }
                  found.add(bucket);
                } else if (bucket.name().compareTo(prefix) > 0) {
                  return CompletableFuture.completedFuture(
                      new Page(List.copyOf(found), Optional.empty()));
                }
              }
              if (some.size() < wanted) {
                return CompletableFuture.completedFuture(
                    new Page(List.copyOf(found), Optional.empty()));
              }
              return collect(kind, account, some.getLast().name(), prefix, limit, found);
            });
  }

  /**
   * Parses a numeric query parameter; fails with InvalidArgument if it is invalid or out of range.
   */
  static int number(Query query, String name, int least, int most, int otherwise) {
    var text = query.first(name);
    if (text.isEmpty()) {
      return otherwise;
    }
    try {
      int value = Integer.parseInt(text.get());
      if (value >= least && value <= most) {
        return value;
      }
    } catch (NumberFormatException none) {
      // Rejected below, like a number out of range.
    }
    throw new S3Exception(
        S3Error.InvalidArgument, name + " must be from " + least + " to " + most + ".");
  }

  private static String encode(String name) {
    var bytes = name.getBytes(StandardCharsets.UTF_8);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static String decode(String token) {
    try {
      return new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      throw new S3Exception(
          S3Error.InvalidArgument, "The continuation token provided is incorrect");
    }
  }
}
