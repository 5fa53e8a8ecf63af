package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.metrics.Metrics;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketUsage;
import coffer.store.bucket.BucketUsages;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class BucketMetricsTest {
  private static final List<BucketUsage> BUCKETS =
      List.of(
          new BucketUsage("empty", BucketKind.GENERAL_PURPOSE, 0, 0),
          new BucketUsage("small", BucketKind.GENERAL_PURPOSE, 7, 20),
          new BucketUsage("large--z1--x-s3", BucketKind.DIRECTORY, 2, 5_000_000_000L),
          new BucketUsage("middle", BucketKind.GENERAL_PURPOSE, 1, 300));

  private record Counted(boolean complete) implements BucketUsages {
    @Override
    public List<BucketUsage> all() {
      return BUCKETS;
    }
  }

  private static String rendered(boolean complete, int named) {
    var metrics = new Metrics();
    BucketMetrics.register(metrics, new Counted(complete), "z1", named);
    return metrics
        .render()
        .lines()
        .filter(line -> line.startsWith("coffer_bucket") || line.startsWith("coffer_objects"))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void namesAreShownOnlyWhenWanted() {
    assertEquals(
        """
        coffer_buckets{kind="directory",zone="z1"} 1
        coffer_buckets{kind="general-purpose",zone=""} 3
        coffer_objects{kind="directory",zone="z1"} 2
        coffer_objects{kind="general-purpose",zone=""} 8
        coffer_objects_bytes{kind="directory",zone="z1"} 5000000000
        coffer_objects_bytes{kind="general-purpose",zone=""} 320\
        """,
        rendered(true, 0));
  }

  @Test
  void largestBucketsAreNamedAndOthersSummed() {
    var page = rendered(true, 2);
    assertEquals(
        """
        coffer_bucket_bytes{bucket="(others)"} 20
        coffer_bucket_bytes{bucket="large--z1--x-s3"} 5000000000
        coffer_bucket_bytes{bucket="middle"} 300
        coffer_bucket_objects{bucket="(others)"} 7
        coffer_bucket_objects{bucket="large--z1--x-s3"} 2
        coffer_bucket_objects{bucket="middle"} 1\
        """,
        page.substring(0, page.indexOf("\ncoffer_buckets")));
    assertFalse(rendered(true, 4).contains("others"));
  }

  @Test
  void nothingIsShownBeforeEverythingIsCounted() {
    assertEquals("", rendered(false, 2));
  }
}
