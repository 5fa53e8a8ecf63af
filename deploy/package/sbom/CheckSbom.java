import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * {@code CheckSbom FOLDER}: compares an unpacked archive with its bill of materials. Prints a line
 * for each difference, and exits with 1 if there is one.
 */
@NullMarked
final class CheckSbom {
  private final Path folder;
  private final Set<Path> listed = new HashSet<>();
  private final Set<String> differences = new TreeSet<>();

  private CheckSbom(Path folder) {
    this.folder = folder;
  }

  static void main(String[] arguments) throws IOException {
    var differences = new CheckSbom(Path.of(arguments[0])).differences();
    differences.forEach(System.out::println);
    System.exit(differences.isEmpty() ? 0 : 1);
  }

  private Set<String> differences() throws IOException {
    var sbom = new ObjectMapper().readTree(folder.resolve("sbom.cdx.json").toFile());
    for (var component : sbom.path("components")) {
      if (component.path("licenses").isEmpty()) {
        differences.add("no license: " + component.path("name").asText());
      }
      if (location(component).isEmpty()) {
        differences.add("no location: " + component.path("name").asText());
      }
      compare(component);
    }
    try (var files = Files.walk(folder)) {
      files
          .filter(file -> isLibrary(file) && !listed.contains(file))
          .forEach(file -> differences.add("not listed: " + folder.relativize(file)));
    }
    return differences;
  }

  private void compare(JsonNode component) throws IOException {
    var location = location(component);
    var file = folder.resolve(location);
    listed.add(file);
    if (!Files.exists(file)) {
      differences.add("missing: " + location);
    } else if (isLibrary(file)
        && !Sha256.of(file).equals(component.at("/hashes/0/content").asText())) {
      differences.add("changed: " + location);
    }
    for (var part : component.path("components")) {
      compare(part);
    }
  }

  /** Empty for what is inside of a jar. */
  private static String location(JsonNode component) {
    return component.at("/evidence/occurrences/0/location").asText();
  }

  private static boolean isLibrary(Path file) {
    return file.toString().endsWith(".jar") || file.toString().endsWith(".so");
  }
}
