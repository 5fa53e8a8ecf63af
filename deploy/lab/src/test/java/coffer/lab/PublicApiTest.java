package coffer.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The documented Java API, which {@code java-api.txt} lists, exists and is public. The lab is not
 * compiled against the node, so this test reads class files.
 */
final class PublicApiTest {
  private static final List<Path> FOLDERS =
      Stream.of(".", "../../node/server", "../../http-api/store")
          .map(module -> Path.of(module, "target/classes"))
          .toList();

  @Test
  void documentedApiIsKept() throws IOException {
    var listed = Files.readAllLines(Path.of("src/test/resources/java-api.txt"));
    assertFalse(listed.isEmpty());
    assertEquals(List.of(), missing(listed));
  }

  @Test
  void whatIsGoneChangedOrNotPublicIsFound() throws IOException {
    var listed =
        """
        coffer.lab.Lab
          void heal()
          void mend()
          void end(long)
          long now()
          static void reset()
        coffer.lab.fault.InjectedFault
          InjectedFault endedAt(Instant)
        coffer.lab.Gone
        coffer.lab.junit.RemoteLab
        """;
    assertEquals(
        List.of(
            "coffer.lab.Lab: void mend()",
            "coffer.lab.Lab: void end(long)",
            "coffer.lab.Lab: long now()",
            "coffer.lab.Lab: static void reset()",
            "coffer.lab.fault.InjectedFault: InjectedFault endedAt(Instant)",
            "coffer.lab.Gone",
            "coffer.lab.junit.RemoteLab"),
        missing(listed.lines().toList()));
  }

  /** Returns the listed classes and members that a program cannot use. */
  private static List<String> missing(List<String> lines) throws IOException {
    var missing = new ArrayList<String>();
    var name = "";
    List<String> members = List.of();
    for (var line : lines) {
      if (line.startsWith(" ")) {
        if (!members.contains(line.strip())) {
          missing.add(name + ": " + line.strip());
        }
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        name = line;
        var type = read(name).filter(found -> found.flags().has(AccessFlag.PUBLIC));
        if (type.isEmpty()) {
          missing.add(name);
        }
        members = type.map(PublicApiTest::publicMethods).orElse(List.of());
      }
    }
    return missing;
  }

  private static Optional<ClassModel> read(String name) throws IOException {
    for (var folder : FOLDERS) {
      var file = folder.resolve(name.replace('.', '/') + ".class");
      if (Files.exists(file)) {
        return Optional.of(ClassFile.of().parse(file));
      }
    }
    return Optional.empty();
  }

  private static List<String> publicMethods(ClassModel type) {
    return type.methods().stream()
        .filter(method -> method.flags().has(AccessFlag.PUBLIC))
        .map(PublicApiTest::signature)
        .toList();
  }

  private static String signature(MethodModel method) {
    var type = method.methodTypeSymbol();
    return "%s%s %s(%s)"
        .formatted(
            method.flags().has(AccessFlag.STATIC) ? "static " : "",
            type.returnType().displayName(),
            method.methodName().stringValue(),
            type.parameterList().stream()
                .map(ClassDesc::displayName)
                .collect(Collectors.joining(", ")));
  }
}
