package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.stage.Reason;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/**
 * No code turns a failure into text by its {@code toString}, which begins with the name of a class:
 * {@link Reason} gives the cause in words. The types of variables are read from the bytecode.
 */
final class FailureMessagesTest {
  /** The folders and jars of the modules, without those of their tests. */
  private static final Pattern PRODUCT =
      Pattern.compile("/target/(classes|[^/]*(?<!-tests)[.]jar)$");

  @Test
  void noFailureBecomesTextByItsToString() throws IOException {
    var found = new ArrayList<String>();
    var classes = new ArrayList<byte[]>();
    var modules = new HashSet<Path>();
    for (var entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      if (PRODUCT.matcher(entry).find()) {
        classes.addAll(classFiles(Path.of(entry)));
        modules.add(Path.of(entry).getParent().getParent().toRealPath());
      }
    }
    classes.forEach(bytes -> found.addAll(conversions(bytes)));
    found.removeIf(place -> place.startsWith(Reason.class.getName() + ":"));

    assertFalse(classes.isEmpty());
    for (var source : Checkout.OWN.productSources()) {
      var module = Checkout.OWN.name(source).split("/src/main/", 2)[0];
      assertTrue(modules.contains(Checkout.OWN.root().resolve(module).toRealPath()), module);
    }
    assertEquals(List.of(), found, "use Reason.of");
  }

  @Test
  void findsEachKindOfConversion() throws IOException {
    try (var bytes = Careless.class.getResourceAsStream("FailureMessagesTest$Careless.class")) {
      assertEquals(6, conversions(bytes.readAllBytes()).size());
    }
  }

  static final class Careless {
    static List<String> sixMistakes(IOException failed, Logger log) {
      log.warn("{} failed", failed, "the disk");
      return List.of(
          "cannot read: " + failed,
          "cannot read: " + failed.getCause(),
          failed.toString(),
          String.valueOf(failed),
          "cannot read: %s".formatted(failed));
    }

    static String noMistake(IOException failed, Logger log, Path file) {
      log.error("cannot read {} of {}", file, "the index", failed);
      log.error("cannot read {}", file, failed);
      return "cannot read " + file + ": " + Reason.of(failed);
    }
  }

  /** Returns the class and line of each instruction that makes text of a failure. */
  private static List<String> conversions(byte[] classFile) {
    var type = ClassFile.of().parse(classFile);
    var name = type.thisClass().asInternalName().replace('/', '.');
    return type.methods().stream()
        .flatMap(method -> method.code().stream())
        .flatMap(code -> lines(code).stream())
        .map(line -> name + ":" + line)
        .toList();
  }

  private static List<Integer> lines(CodeModel code) {
    var elements = code.elementList();
    var lines = new ArrayList<Integer>();
    int line = 0;
    for (int at = 0; at < elements.size(); at++) {
      if (elements.get(at) instanceof LineNumber number) {
        line = number.line();
      } else if (pushesFailure(elements, at) && makesText(after(elements, at))) {
        lines.add(line);
      }
    }
    return lines;
  }

  private static boolean pushesFailure(List<CodeElement> code, int at) {
    return switch (code.get(at)) {
      case InvokeInstruction call -> isFailure(call.typeSymbol().returnType());
      case LoadInstruction load ->
          code.stream()
              .anyMatch(
                  element ->
                      element instanceof LocalVariable variable
                          && variable.slot() == load.slot()
                          && isFailure(variable.typeSymbol())
                          && code.indexOf(variable.startScope()) < at
                          && at < code.indexOf(variable.endScope()));
      default -> false;
    };
  }

  private static List<Instruction> after(List<CodeElement> code, int at) {
    return code.stream()
        .skip(at + 1)
        .filter(Instruction.class::isInstance)
        .map(Instruction.class::cast)
        .limit(2)
        .toList();
  }

  /** The last argument of a logger is not made text: it is logged with its stack trace. */
  private static boolean makesText(List<Instruction> next) {
    if (next.getFirst() instanceof InvokeInstruction call) {
      // The compiler calls String.valueOf for the operand of a concatenation.
      return List.of("toString", "valueOf", "append", "println")
          .contains(call.name().stringValue());
    }
    return next.getFirst().opcode() == Opcode.AASTORE
        ? !callsLogger(next.getLast())
        : callsLogger(next.getLast());
  }

  private static boolean callsLogger(Instruction instruction) {
    return instruction instanceof InvokeInstruction call
        && call.owner().asSymbol().equals(ClassDesc.of(Logger.class.getName()));
  }

  private static boolean isFailure(ClassDesc type) {
    try {
      return type.isClassOrInterface()
          && Throwable.class.isAssignableFrom(type.resolveConstantDesc(MethodHandles.lookup()));
    } catch (ReflectiveOperationException inaccessible) {
      return type.displayName().endsWith("Exception");
    }
  }

  private static List<byte[]> classFiles(Path place) throws IOException {
    if (Files.isDirectory(place)) {
      return classFilesIn(place);
    }
    try (var jar = FileSystems.newFileSystem(place)) {
      return classFilesIn(jar.getPath("/"));
    }
  }

  private static List<byte[]> classFilesIn(Path folder) throws IOException {
    var contents = new ArrayList<byte[]>();
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        contents.add(Files.readAllBytes(file));
      }
    }
    return contents;
  }
}
