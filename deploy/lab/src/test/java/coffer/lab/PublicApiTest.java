package coffer.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that programs written against the Java API of a release keep working. {@link
 * PublicApi#main} prints the records. Those of {@code node} and {@code http-api} have only what
 * docs/reference/java-api.md lists; the old name of {@code ObjectOwnership}, which is no enum any
 * more, is left to {@code FormerNamesTest}.
 */
final class PublicApiTest {
  @ParameterizedTest
  @CsvSource({
    "lab-0.2.0.txt, .",
    "lab-0.3.0.txt, .",
    "lab-0.4.0.txt, .",
    "lab-0.5.0.txt, .",
    "kms-actor-0.2.0.txt, ../../kms-actor",
    "kms-actor-0.3.0.txt, ../../kms-actor",
    "kms-actor-0.4.0.txt, ../../kms-actor",
    "kms-actor-0.5.0.txt, ../../kms-actor",
    "node-0.2.0.txt, ../../node",
    "node-0.3.0.txt, ../../node",
    "node-0.4.0.txt, ../../node",
    "node-0.5.0.txt, ../../node",
    "http-api-0.2.0.txt, ../../http-api",
    "http-api-0.3.0.txt, ../../http-api",
    "http-api-0.4.0.txt, ../../http-api",
    "http-api-0.5.0.txt, ../../http-api"
  })
  void releasedApiIsKept(String record, Path module) throws IOException {
    var released = PublicApi.parse(Files.readString(Path.of("src/test/resources/api", record)));
    assertFalse(released.classes().isEmpty());
    var present = PublicApi.of(module.resolve("target/classes"), released.classes()::containsKey);
    assertEquals(List.of(), released.breaksIn(present));
  }

  @Test
  void methodsAreInheritedButConstructorsAreNot() throws IOException {
    var name = "coffer/lab/PublicApiTest$Child";
    var members = PublicApi.members(Path.of("target/test-classes"), name);
    assertEquals(Set.of("run ()V"), members);
  }

  public static class Parent {
    public void run() {}
  }

  static final class Child extends Parent {}

  @Test
  void removalsAndNewDutiesAreBreaks() {
    var released = PublicApi.parse("A\n run ()V\n abstract stop ()V\nB\n");
    var later = PublicApi.parse("A\n run (I)V\n stop ()V\n abstract pause ()V\nC\n");
    assertEquals(
        List.of("A lacks run ()V", "A has the new abstract pause ()V", "B is gone"),
        released.breaksIn(later));
  }
}
