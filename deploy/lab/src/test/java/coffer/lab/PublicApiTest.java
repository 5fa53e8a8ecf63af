package coffer.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that programs written against the Java API of a release keep working. */
final class PublicApiTest {
  @ParameterizedTest
  @CsvSource({"lab-0.2.0.txt, .", "kms-actor-0.2.0.txt, ../../kms-actor"})
  void releasedApiIsKept(String record, Path module) throws IOException {
    var released = PublicApi.parse(Files.readString(Path.of("src/test/resources/api", record)));
    assertFalse(released.classes().isEmpty());
    assertEquals(List.of(), released.breaksIn(PublicApi.of(module.resolve("target/classes"))));
  }

  @Test
  void removalsAndNewDutiesAreBreaks() {
    var released = PublicApi.parse("A\n run ()V\n abstract stop ()V\nB\n");
    var later = PublicApi.parse("A\n run (I)V\n stop ()V\n abstract pause ()V\nC\n");
    assertEquals(
        List.of("A lacks run ()V", "A has the new abstract pause ()V", "B is gone"),
        released.breaksIn(later));
  }
}
