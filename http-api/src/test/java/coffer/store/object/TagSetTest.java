package coffer.store.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.wire.Tagging;
import coffer.store.StoreException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TagSetTest {

  @Test
  void roundTripsHeaderAndXml() {
    var tags = TagSet.ofHeader("a+b=c%3Dd&empty=&alone");
    assertEquals(Map.of("a b", "c=d", "empty", "", "alone", ""), tags.tags());
    assertEquals(tags, TagSet.ofHeader(tags.header()));
    assertEquals(tags, Tagging.parse(tags.xml(), TagSet.OF_OBJECT_MAX));
    assertEquals(new TagSet(Map.of()), TagSet.ofHeader(""));
  }

  @ParameterizedTest
  @CsvSource({
    "a=b&a=c, InvalidArgument",
    "=b, InvalidTag",
    "aws:x=b, InvalidTag",
    "a=%zz, InvalidArgument",
  })
  void rejectsInvalidTags(String header, String code) {
    var refused = assertThrows(StoreException.class, () -> TagSet.ofHeader(header));
    assertEquals(code, refused.failure().wireName());
  }

  @Test
  void limitsObjectsToTenTags() {
    var eleven =
        IntStream.range(0, 11).mapToObj(tag -> "k" + tag + "=v").collect(Collectors.joining("&"));
    var refused = assertThrows(StoreException.class, () -> TagSet.ofHeader(eleven));
    assertEquals("BadRequest", refused.failure().wireName());
    var xml = "<Tagging><TagSet><Tag><Key>a</Key></Tag></TagSet></Tagging>";
    assertThrows(
        StoreException.class,
        () -> Tagging.parse(xml.getBytes(StandardCharsets.UTF_8), TagSet.OF_BUCKET_MAX));
  }

  @ParameterizedTest
  @CsvSource({"'a=b,c=d', InvalidArgument", "'a,b=c', InvalidTag", "a=%21, InvalidTag"})
  void requestsHaveOnlyTheCharactersOfAws(String header, String code) {
    var refused = assertThrows(StoreException.class, () -> TagSet.ofRequest(header));
    assertEquals(code, refused.failure().wireName());
  }

  /** Earlier releases accepted other characters. */
  @Test
  void storedTagsMayHaveOtherCharacters() {
    assertEquals(Map.of("a", "!"), TagSet.ofHeader("a=%21").tags());
  }

  @Test
  void withoutSetThereAreNoTags() {
    var xml = "<Tagging/>".getBytes(StandardCharsets.UTF_8);
    assertEquals(TagSet.NONE, Tagging.parse(xml, TagSet.OF_BUCKET_MAX));
  }
}
