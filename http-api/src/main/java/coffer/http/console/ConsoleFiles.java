package coffer.http.console;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The files of the console on the class path: its own, and those of the JavaScript libraries that
 * it imports, which are in jars of their own (WebJars).
 */
final class ConsoleFiles {
  private static final String OWN = "/coffer/console/";
  private static final String LIBRARIES = "lib/";

  /** The libraries by the folder in which a browser finds them, with the names of their WebJars. */
  private static final Map<String, String> WEBJARS =
      Map.of(
          "lit", "lit",
          "lit-html", "lit-html",
          "lit-element", "lit-element",
          "reactive-element", "lit__reactive-element",
          "uplot", "uplot");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "svg", "image/svg+xml",
          "png", "image/png",
          "json", "application/json");

  private ConsoleFiles() {}

  /** Reads a file by its path below the console's URL. */
  static Optional<ConsoleFile> read(String path) {
    var type = typeOf(path);
    if (type.isEmpty() || path.contains("..") || path.contains("//")) {
      return Optional.empty();
    }
    var resource = path.startsWith(LIBRARIES) ? library(path) : Optional.of(OWN + path);
    return resource.flatMap(ConsoleFiles::bytes).map(bytes -> ConsoleFile.of(type.get(), bytes));
  }

  /** The content type of a file; empty if files of its kind are not served. */
  static Optional<String> typeOf(String path) {
    return Optional.ofNullable(TYPES.get(path.substring(path.lastIndexOf('.') + 1)));
  }

  /** Reads a resource as text, which must exist. */
  static String text(String path) {
    return bytes(OWN + path)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .orElseThrow(() -> new IllegalStateException("the console lacks " + path));
  }

  private static Optional<String> library(String path) {
    int end = path.indexOf('/', LIBRARIES.length());
    var webjar = end < 0 ? null : WEBJARS.get(path.substring(LIBRARIES.length(), end));
    return webjar == null
        ? Optional.empty()
        : version(webjar)
            .map(
                version ->
                    "/META-INF/resources/webjars/" + webjar + '/' + version + path.substring(end));
  }

  private static Optional<String> version(String webjar) {
    return bytes("/META-INF/maven/org.webjars.npm/" + webjar + "/pom.properties")
        .map(
            bytes -> {
              var properties = new Properties();
              try {
                properties.load(new ByteArrayInputStream(bytes));
              } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
              }
              return properties.getProperty("version");
            });
  }

  private static Optional<byte[]> bytes(String resource) {
    try (var in = ConsoleFiles.class.getResourceAsStream(resource)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
