package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.Samples;
import coffer.node.index.record.UploadRecord;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Long headers make every kind of listing end its pages early, and lose nothing. */
final class PageRoomTest {
  private static final int HEADER_BYTES = 32_000;
  private static final Map<String, String> HEADERS =
      Map.of("cache-control", "x".repeat(HEADER_BYTES));
  private static final List<String> KEYS =
      IntStream.range(100, 250).mapToObj(i -> "k" + i).toList();

  private final Bucket bucket = Samples.bucket("b", 1);
  private final MapView view = new MapView();

  private record Page(List<String> keys, Optional<String> next) {}

  @BeforeEach
  void fill() {
    view.apply(BucketDecisions.create(view, bucket));
    for (var key : KEYS) {
      var info =
          new ObjectInfo(
              key,
              0,
              "e",
              Samples.NOW,
              HEADERS,
              ObjectEncryption.SSE_S3,
              Optional.empty(),
              List.of());
      view.apply(
          ObjectDecisions.put(
              view, bucket, new ObjectRecord(info, List.of()), WriteCondition.NONE, Samples.NOW));
      var upload =
          new Uploads.Upload(
              key,
              "u",
              Samples.NOW,
              HEADERS,
              ObjectEncryption.SSE_S3,
              Objects.EtagRule.OPAQUE,
              Optional.empty(),
              Optional.empty(),
              "root");
      view.apply(UploadDecisions.create(view, bucket, new UploadRecord(upload, Samples.SEALED)));
    }
  }

  private static void assertShortPages(Function<String, Page> listing) {
    var keys = new ArrayList<String>();
    for (var after = Optional.of(""); after.isPresent(); ) {
      var page = listing.apply(after.get());
      assertTrue((page.keys.size() - 1) * HEADER_BYTES < PageRoom.BYTES_MAX);
      keys.addAll(page.keys);
      after = page.next;
    }
    assertEquals(KEYS, keys);
  }

  @Test
  void objects() {
    assertShortPages(
        after -> {
          var page =
              Listings.objects(view, new Objects.ListQuery(bucket, "", "", after, 1000, false));
          return new Page(page.objects().stream().map(ObjectInfo::key).toList(), page.next());
        });
  }

  @Test
  void versions() {
    assertShortPages(
        after -> {
          var page =
              VersionListings.page(
                  view, new Objects.VersionQuery(bucket, "", "", after, Optional.empty(), 1000));
          return new Page(
              page.versions().stream().map(Objects.ListedVersion::key).toList(), page.next());
        });
  }

  @Test
  void uploads() {
    assertShortPages(
        after -> {
          var page = Listings.uploads(view, new Uploads.ListQuery(bucket, "", "", after, "", 1000));
          return new Page(
              page.uploads().stream().map(Uploads.Upload::key).toList(), page.nextKey());
        });
  }
}
