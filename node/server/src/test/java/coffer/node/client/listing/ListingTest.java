package coffer.node.client.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ListingTest {
  private static String entry(String kind, String key, String id, int second, boolean latest) {
    return "<%s><Key>%s</Key><VersionId>%s</VersionId><IsLatest>%s</IsLatest><LastModified>2020-01-01T00:00:0%dZ</LastModified><ETag>\"e\"</ETag><Size>1</Size></%s>"
        .formatted(kind, key, id, latest, second, kind);
  }

  private static XmlElement page(String content) {
    var xml = "<ListVersionsResult>" + content + "</ListVersionsResult>";
    return XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), "ListVersionsResult");
  }

  private static XmlElement last(String content) {
    return page("<IsTruncated>false</IsTruncated>" + content);
  }

  private static List<String> all(Listing listing) {
    var keys = new ArrayList<String>();
    for (var key = listing.next(); key.isPresent(); key = listing.next()) {
      keys.add(key.get().key() + key.get().versions().stream().map(Version::id).toList());
    }
    return keys;
  }

  @Test
  void versionsOfAKeyAreJoinedOverPagesOldestFirst() {
    var more =
        "<IsTruncated>true</IsTruncated><EncodingType>url</EncodingType><NextKeyMarker>a+b%2B</NextKeyMarker><NextVersionIdMarker>2</NextVersionIdMarker>";
    var pages =
        Map.of(
            Map.<String, String>of(),
            page(
                more
                    + entry("Version", "a+b%2B", "3", 1, true)
                    + entry("DeleteMarker", "a+b%2B", "2", 1, false)),
            Map.of("key-marker", "a b+", "version-id-marker", "2"),
            last(entry("Version", "a b+", "1", 1, false) + entry("Version", "c", "4", 1, true)));
    assertEquals(List.of("a b+[1, 2, 3]", "c[4]"), all(new Listing(pages::get)));
  }

  @Test
  void markersAtTheEndOfAPageAreSortedIn() {
    var page =
        last(
            entry("Version", "a", "3", 3, false)
                + entry("Version", "a", "1", 1, false)
                + entry("Version", "b", "5", 1, true)
                + entry("DeleteMarker", "a", "4", 3, true)
                + entry("DeleteMarker", "a", "2", 2, false));
    assertEquals(List.of("a[1, 2, 3, 4]", "b[5]"), all(new Listing(next -> page)));
  }

  @Test
  void listingThatMayBeIncompleteIsRefused() {
    var again = "<IsTruncated>true</IsTruncated><NextKeyMarker>a</NextKeyMarker>";
    for (var content : List.of("", "<IsTruncated>true</IsTruncated>", again)) {
      assertThrows(StartException.class, () -> all(new Listing(next -> page(content))));
    }
  }

  @Test
  void keysAreOrderedAsTheirBytes() {
    var keys = List.of("a", "a/", "é", "\uffee", "🎉", "🎊", "🎊a");
    assertEquals(keys, keys.reversed().stream().sorted(Version.KEY_ORDER).toList());
  }

  /** A store with two versions of each key, three in a page, and these markers. */
  private static Listing paged(
      List<String> keys, boolean repeatsMarker, Function<String, String> markers) {
    var rows =
        keys.stream().flatMap(key -> Stream.of(List.of(key, "2"), List.of(key, "1"))).toList();
    return new Listing(
        next -> {
          var after = next.getOrDefault("key-marker", "").replaceFirst("\\[minio.*", "");
          int named = rows.indexOf(List.of(after, next.getOrDefault("version-id-marker", "")));
          var rest =
              named >= 0
                  ? rows.subList(repeatsMarker ? named : named + 1, rows.size())
                  : rows.stream().filter(row -> row.getFirst().compareTo(after) > 0).toList();
          var xml = new StringBuilder("<EncodingType>url</EncodingType>");
          for (var row : rest.subList(0, Math.min(3, rest.size()))) {
            var id = row.getLast();
            xml.append(entry("Version", encoded(row.getFirst()), id, 1, id.equals("2")));
          }
          return rest.size() <= 3
              ? last(xml.toString())
              : page(
                  xml
                      + "<IsTruncated>true</IsTruncated>"
                      + markers.apply(rest.get(2).getFirst()).replace("ID", rest.get(2).getLast()));
        });
  }

  private static String encoded(String key) {
    return URLEncoder.encode(key, StandardCharsets.UTF_8);
  }

  @Test
  void noMarkerMakesAListingSkipOrRepeatVersions() {
    List<UnaryOperator<String>> spellings =
        List.of(ListingTest::encoded, key -> key, key -> encoded(encoded(key)), _ -> "a", _ -> "z");
    for (var folder : List.of("t/", "t/10%3A00/", "t/a+b/", "t/a b/", "t/100%/", "t/é/")) {
      var keys = IntStream.range(0, 7).mapToObj(number -> folder + number).toList();
      var expected = keys.stream().map(key -> key + "[1, 2]").toList();
      for (var spelling : spellings) {
        for (var id : List.of("", "<NextVersionIdMarker>ID</NextVersionIdMarker>")) {
          Function<String, String> markers =
              key -> "<NextKeyMarker>" + spelling.apply(key) + "</NextKeyMarker>" + id;
          assertEquals(expected, all(paged(keys, false, markers)), markers.apply(folder));
          assertEquals(expected, all(paged(keys, true, markers)), markers.apply(folder));
        }
      }
    }
  }

  @Test
  void markerOfMinioKeepsItsState() {
    var marker = "a b[minio_cache:v2,return:]";
    var page =
        page(
            "<IsTruncated>true</IsTruncated><EncodingType>url</EncodingType><NextKeyMarker>"
                + encoded(marker)
                + "</NextKeyMarker>"
                + entry("Version", "a+b", "1", 1, true));
    assertEquals(Map.of("key-marker", marker), ListingPage.of(page).next());
  }

  @Test
  void circleOfPagesAndDoubtfulMarkerOfAnEmptyPageAreRefused() {
    var more =
        "<IsTruncated>true</IsTruncated><EncodingType>url</EncodingType><NextKeyMarker>%s</NextKeyMarker>";
    var circle =
        new Listing(
            next ->
                page(
                    more.formatted(
                        (Integer.parseInt(next.getOrDefault("key-marker", "0")) + 1) % 5)));
    assertThrows(StartException.class, () -> all(circle));
    assertThrows(StartException.class, () -> ListingPage.of(page(more.formatted("a%3A"))));
  }
}
