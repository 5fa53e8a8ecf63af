package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packages, classes, methods and operations that pages name exist. */
final class CodeInPagesTest {
  private static final Pattern WORD = Pattern.compile("\\w+");
  private static final Pattern MADE = Pattern.compile("new (\\w+)\\(environment\\)");

  /** A name in back quotes: of a class, or of a method as in {@code PackedBlobs.moveOne}. */
  private static final Pattern CODE_NAME =
      Pattern.compile("`([A-Z]\\w*[a-z]\\w*(?:\\.[a-z]\\w*)?)\\.*`");

  /** The groups are the top package, and the class if there is one. */
  private static final Pattern QUALIFIED_NAME =
      Pattern.compile("(?<![\\w./-])(coffer\\.[a-z]\\w*)(?:\\.[a-z]\\w*)*(\\.[A-Z]\\w*)?");

  @TempDir Path folder;

  @Test
  void pagesNameExistingPackages() throws IOException {
    assertEquals(List.of(), unknownPackages(Checkout.OWN));
  }

  @Test
  void movedPackagesAndClassesAreFound() throws IOException {
    var text =
        """
        `coffer.node`, `coffer.node.storage.disk.Disk`, `coffer.conf` and coffer.example.com exist.
        `coffer.node.blob`, `coffer.node.storage.Disk` and `coffer.gone.Disk` do not.
        """;
    var checkout =
        new Checkout(folder)
            .with("node/src/main/java/coffer/node/storage/disk/Disk.java", "")
            .with("README.md", text);

    assertEquals(
        List.of(
            "README.md: coffer.node.blob",
            "README.md: coffer.node.storage.Disk",
            "README.md: coffer.gone.Disk"),
        unknownPackages(checkout));
  }

  @Test
  void designPagesNameExistingCode() throws IOException {
    assertEquals(List.of(), unknownCode(Checkout.OWN));
  }

  @Test
  void renamedClassesAndMethodsAreFound() throws IOException {
    var checkout =
        new Checkout(folder)
            .with("node/src/main/java/coffer/Disk.java", "class Disk { void open() {} }")
            .with("docs/design/a.md", "`Disk.open`, `Disk.close`, `Disk.ope...` and `Drive`");

    assertEquals(
        List.of(
            "docs/design/a.md: Disk.close",
            "docs/design/a.md: Disk.ope",
            "docs/design/a.md: Drive"),
        unknownCode(checkout));
  }

  @Test
  void kmsPageListsAllOperations() throws IOException {
    var page = Checkout.OWN.page("docs/reference/kms-api.md").text();
    int start = page.indexOf("\n| area | operations |");
    var table = page.substring(start, page.indexOf("\n\n", start));
    var listed = new TreeSet<String>();
    for (var row : table.strip().lines().skip(2).toList()) {
      listed.addAll(List.of(row.split("\\|")[2].strip().split(", ")));
    }
    var service =
        sources(Checkout.OWN).stream().filter(file -> file.endsWith("KmsService.java")).findFirst();
    var source = Files.readString(service.orElseThrow());
    int list = source.indexOf("List.of(", source.indexOf("operations(KmsEnvironment"));
    var made = MADE.matcher(source.substring(list, source.indexOf(';', list)));
    var operations =
        made.results().map(one -> one.group(1)).collect(Collectors.toCollection(TreeSet::new));
    assertEquals(operations, listed);
  }

  private static List<String> unknownPackages(Checkout checkout) throws IOException {
    var known = packagesAndClasses(checkout);
    var unknown = new ArrayList<String>();
    for (var page : checkout.pages()) {
      QUALIFIED_NAME
          .matcher(page.text())
          .results()
          // Names of files and hosts, such as coffer.conf, have neither a top package nor a class.
          .filter(name -> known.contains(name.group(1)) || name.group(2) != null)
          .map(MatchResult::group)
          .filter(name -> !known.contains(name))
          .forEach(name -> unknown.add(checkout.name(page.file()) + ": " + name));
    }
    return unknown;
  }

  private static Set<String> packagesAndClasses(Checkout checkout) throws IOException {
    var known = new HashSet<String>();
    for (var source : sources(checkout)) {
      var name = checkout.name(source).replaceAll("^.*/src/\\w+/java/|\\.java$", "");
      for (var path = Path.of(name); path != null; path = path.getParent()) {
        known.add(path.toString().replace('/', '.'));
      }
    }
    return known;
  }

  private static List<String> unknownCode(Checkout checkout) throws IOException {
    var known = new HashSet<String>();
    for (var source : sources(checkout)) {
      WORD.matcher(Files.readString(source)).results().map(MatchResult::group).forEach(known::add);
    }
    var unknown = new ArrayList<String>();
    for (var page : checkout.pages()) {
      var name = checkout.name(page.file());
      if (name.startsWith("docs/design/")) {
        CODE_NAME
            .matcher(page.text())
            .results()
            .map(code -> code.group(1))
            .filter(code -> !known.containsAll(List.of(code.split("\\."))))
            .forEach(code -> unknown.add(name + ": " + code));
      }
    }
    return unknown;
  }

  private static List<Path> sources(Checkout checkout) throws IOException {
    return checkout.files("kms-actor", "http-api", "node", "deploy").stream()
        .filter(file -> file.toString().endsWith(".java"))
        .toList();
  }
}
