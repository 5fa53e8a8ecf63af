package coffer.http.s3.operation.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BucketPagesTest {
  private static final List<String> NAMES =
      List.of(
          "aaa", "aaz", "aazz", "ab-", "ab.c", "aba", "abb", "abc", "abcd", "abd", "aca", "zzz");

  private final InMemoryBuckets buckets =
      new InMemoryBuckets(NAMES.stream().map(Samples::bucket).toArray(Bucket[]::new));
  private int fetched;

  @ParameterizedTest
  @ValueSource(
      strings = {"", "a", "ab", "abc", "ab-", "b", "zzz", "zzzz", "~", "é", "a\0", "a\177"})
  void pagesHaveTheNamesWithThePrefixAndFetchOneMore(String prefix) {
    var pages =
        new BucketPages(
            (kind, account, after, limit) ->
                buckets
                    .list(kind, account, after, limit)
                    .whenComplete((some, _) -> fetched += some.size()));
    var names = new ArrayList<String>();
    var token = Optional.<String>empty();
    do {
      fetched = 0;
      var page =
          pages
              .page(BucketKind.GENERAL_PURPOSE, Samples.ACCOUNT, token, prefix, 2)
              .toCompletableFuture()
              .join();
      assertTrue(fetched <= 3, fetched + " buckets were fetched");
      page.buckets().forEach(bucket -> names.add(bucket.name()));
      token = page.next();
    } while (token.isPresent());
    assertEquals(NAMES.stream().filter(name -> name.startsWith(prefix)).toList(), names);
  }
}
