package coffer.embedded;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.config.ClusterIdFile;
import coffer.node.config.NodeSettings;
import coffer.node.start.Node;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the public records in a node's settings keep their components. A new component breaks
 * record patterns, even if the old constructor stays.
 */
public final class ReleasedRecordsTest {
  private static final List<String> PRESENT =
      recordsIn(NodeSettings.class, Node.Started.class, ClusterIdFile.class);

  /** Prints the records of the release on the class path. */
  public static void main(String[] arguments) {
    PRESENT.forEach(System.out::println);
  }

  @Test
  void releasedRecordsKeepTheirComponents() throws IOException {
    assertEquals(
        Files.readAllLines(Path.of("src/test/resources/records-0.4.0.txt")),
        PRESENT,
        "New settings belong in NodeConfiguration");
  }

  public record Outer(Optional<List<? extends Choice>> choices) {}

  public sealed interface Choice {}

  public record Inner(int old, long added) implements Choice {
    public Inner(int old) {
      this(old, 0);
    }
  }

  @Test
  void addedComponentShowsBehindGenericAndSealedTypes() {
    assertEquals(
        Inner.class.getName() + "(int old, long added)", recordsIn(Outer.class).getFirst());
  }

  private static List<String> recordsIn(Type... roots) {
    var found = new HashSet<Class<?>>();
    visit(found, roots);
    return found.stream()
        .filter(type -> type.isRecord() && Modifier.isPublic(type.getModifiers()))
        .map(ReleasedRecordsTest::declaration)
        .sorted()
        .toList();
  }

  private static String declaration(Class<?> type) {
    return Stream.of(type.getRecordComponents())
        .map(component -> component.getGenericType().getTypeName() + " " + component.getName())
        .collect(joining(", ", type.getName() + "(", ")"));
  }

  private static void visit(Set<Class<?>> found, Type... types) {
    for (var type : types) {
      if (type instanceof ParameterizedType generic) {
        visit(found, generic.getRawType());
        visit(found, generic.getActualTypeArguments());
      } else if (type instanceof WildcardType wildcard) {
        visit(found, wildcard.getUpperBounds());
      } else if (type instanceof Class<?> plain && found.add(plain)) {
        if (plain.isRecord()) {
          Stream.of(plain.getRecordComponents()).forEach(one -> visit(found, one.getGenericType()));
        } else if (plain.isSealed()) {
          visit(found, plain.getPermittedSubclasses());
        }
      }
    }
  }
}
