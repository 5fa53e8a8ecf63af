package coffer.node.client.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
}
