package coffer.http.s3.operation.bucketconfig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConfigurationReviewTest {
  private static final Bucket BUCKET =
      new Bucket(
          "photos",
          BucketKind.GENERAL_PURPOSE,
          "0".repeat(32),
          "000000000000",
          "us-east-1",
          Optional.empty(),
          Optional.empty(),
          Instant.EPOCH,
          BucketConfiguration.INITIAL,
          1);

  @Test
  void reportsPolicyInvalidUnderCurrentRules() {
    assertEquals(List.of(), ConfigurationReview.of(BUCKET));
    var found = ConfigurationReview.of(BUCKET.withPolicy(Optional.of("{}")));
    assertEquals(List.of("policy"), parts(found));
  }

  private static List<String> parts(List<ConfigurationReview.Finding> findings) {
    return findings.stream().map(ConfigurationReview.Finding::part).toList();
  }
}
