package coffer.house;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** A Markdown file, with links and anchors as GitHub understands them. */
public record Page(Path file) {
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  static boolean isPage(Path file) {
    return file.toString().endsWith(".md");
  }

  public static String withoutExamples(String text) {
    return EXAMPLE.matcher(text).replaceAll("");
  }

  public String text() throws IOException {
    return Files.readString(file);
  }

  /** The links that stay within the repository. */
  List<String> links() throws IOException {
    return LINK.matcher(withoutExamples(text()))
        .results()
        .map(link -> link.group(1))
        .filter(link -> !link.contains("://"))
        .toList();
  }

  /** The file or folder that a link on this page names. */
  Path target(String link) {
    var path = link.replaceFirst("#.*", "");
    return path.isEmpty() ? file : file.resolveSibling(path).normalize();
  }

  /** Whether the target of a link on this page exists, and has the link's anchor. */
  boolean resolves(String link) throws IOException {
    var target = target(link);
    int mark = link.indexOf('#');
    return mark < 0
        ? Files.exists(target)
        : Files.isRegularFile(target) && new Page(target).hasAnchor(link.substring(mark + 1));
  }

  private boolean hasAnchor(String anchor) throws IOException {
    return HEADING
        .matcher(withoutExamples(text()))
        .results()
        .map(heading -> heading.group(1).replaceAll("\\]\\([^)]*\\)", ""))
        .map(text -> text.toLowerCase(Locale.ROOT).replaceAll("[^\\w\\- ]", "").replace(' ', '-'))
        .anyMatch(anchor::equals);
  }
}
