package coffer.house;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The files of this repository, or of a small one that a test writes to see a check fail. */
public record Checkout(Path root) {
  public static final Checkout OWN = new Checkout(SourcesTest.CHECKOUT);

  private static final Set<String> GENERATED = Set.of("target", "node_modules", "__pycache__");

  /**
   * The pages at the top, in {@code docs} and {@code deploy}, and the first pages of the modules.
   */
  public List<Page> pages() throws IOException {
    var found = new ArrayList<>(files("docs", "deploy"));
    files("kms-actor", "http-api", "node").stream()
        .filter(file -> !name(file).contains("/src/"))
        .forEach(found::add);
    try (var top = Files.list(root)) {
      top.forEach(found::add);
    }
    return found.stream().filter(Page::isPage).sorted().map(Page::new).toList();
  }

  /** The Java sources of the product's modules, without tests. */
  public List<Path> productSources() throws IOException {
    return files("kms-actor", "http-api", "node").stream()
        .filter(file -> name(file).contains("/src/main/java/"))
        .toList();
  }

  Page page(String name) {
    return new Page(root.resolve(name));
  }

  /** Returns the files below those of the folders that exist, without what a build generates. */
  List<Path> files(String... folders) throws IOException {
    var found = new ArrayList<Path>();
    var visitor =
        new SimpleFileVisitor<Path>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return GENERATED.contains(folder.getFileName().toString())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile()) {
              found.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        };
    for (var folder : folders) {
      if (Files.exists(root.resolve(folder))) {
        Files.walkFileTree(root.resolve(folder), visitor);
      }
    }
    return found.stream().sorted().toList();
  }

  /** The path of a file as the repository spells it. */
  String name(Path file) {
    return root.relativize(file).toString();
  }

  /** Writes a file, and returns this checkout. */
  Checkout with(String name, String text) throws IOException {
    var file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    return this;
  }
}
