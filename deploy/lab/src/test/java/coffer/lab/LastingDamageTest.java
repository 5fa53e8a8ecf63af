package coffer.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LastingDamageTest {
  @ParameterizedTest
  @CsvSource({
    "BLOBS_LOST:ERROR COPIES_DAMAGED:WARNING DISK_LOW:INFO, true",
    "INDEX_DAMAGED:ERROR, true",
    "BLOBS_LOST:ERROR NODES_DOWN:WARNING, false",
    "COPIES_DAMAGED:WARNING, false",
    "BLOBS_UNKNOWN:UNKNOWN, false"
  })
  void theLabWaitsForAllThatCanHeal(String conditions, boolean lasting) throws IOException {
    var status =
        Stream.of(conditions.split(" "))
            .map(one -> one.replaceAll("(.+):(.+)", "{\"name\":\"$1\",\"severity\":\"$2\"}"))
            .collect(Collectors.joining(",", "{\"conditions\":[", "]}"));
    assertEquals(lasting, LastingDamage.isAllIn(status));
  }
}
