package coffer.http.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The manual as {@code deploy/bin/manual} builds it. Every package has one, but in a checkout the
 * folder may not exist. Its methods wait for the disk, so no dispatcher may call them.
 */
record ManualFolder(Path folder) {
  /**
   * No name in a path is empty or begins with a dot. A path therefore cannot leave the folder, and
   * each file has only one path, which limits what the console's cache can hold.
   */
  private static final Pattern PATH = Pattern.compile("(?!.*(/[./]))\\w[\\w./-]{0,200}");

  private static final Pattern INLINE_SCRIPT = Pattern.compile("(?s)<script>(.*?)</script>");

  boolean isBuilt() {
    return Files.isRegularFile(folder.resolve("index.html"));
  }

  /** Reads a file by its path below the manual's URL. */
  Optional<ConsoleFile> read(String path) {
    var type = ConsoleFiles.typeOf(path);
    if (type.isEmpty()
        || !PATH.matcher(path).matches()
        || !Files.isRegularFile(folder.resolve(path))) {
      return Optional.empty();
    }
    try {
      return Optional.of(ConsoleFile.of(type.get(), Files.readAllBytes(folder.resolve(path))));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * The manual shares the console's origin, so a page may run only the inline scripts that it was
   * built with, and may load nothing from another host.
   */
  static String securityPolicy(ConsoleFile file) {
    var html =
        file.contentType().startsWith("text/html")
            ? new String(file.plain(), StandardCharsets.UTF_8)
            : "";
    var scripts =
        INLINE_SCRIPT
            .matcher(html)
            .results()
            .map(script -> " " + ConsolePage.hashSource(script.group(1)))
            .collect(Collectors.joining());
    return String.join(
        "; ",
        "default-src 'none'",
        "script-src 'self'" + scripts,
        "style-src 'self' 'unsafe-inline'",
        "img-src 'self' data:",
        "connect-src 'self'",
        "frame-ancestors 'none'",
        "base-uri 'none'",
        "form-action 'none'");
  }
}
