package coffer.simulation.jvm;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;

import coffer.simulation.jvm.hook.Hooks;
import java.io.IOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.MethodTypeDesc;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Writes the classes that replace those of {@code java.base} in a {@link PatchedJvm}. */
final class JdkPatch {
  /** The classes outside {@code java.util.concurrent} that must see the simulated time. */
  private static final List<String> TIMED =
      List.of(
          "java/time/Clock$SystemClock", "java/time/Clock$SystemInstantSource", "java/util/Date");

  private static final Map<String, ClassTransform> FIXED =
      Map.of(
          "java/lang/Class", ClassTransform.endHandler(JdkPatch::hashByName),
          "java/lang/VirtualThread", JdkPatch::dropUnblocker,
          "java/util/ImmutableCollections",
              ClassTransform.transformingMethodBodies(JdkPatch::fixSalt));

  private JdkPatch() {}

  static void writeTo(Path folder, List<Site> sites) throws IOException {
    var base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
    var names = new TreeSet<>(TIMED);
    names.addAll(FIXED.keySet());
    sites.forEach(site -> names.add(site.owner()));
    try (var files = Files.walk(base.resolve("java/util/concurrent"))) {
      files.forEach(file -> names.add(base.relativize(file).toString().replace(".class", "")));
    }
    var rewriter = new Rewriter(sites);
    for (var name : names) {
      var file = base.resolve(name + ".class");
      if (Files.exists(file)) {
        var bytes = Files.readAllBytes(file);
        if (FIXED.containsKey(name)) {
          bytes = ClassFile.of().transformClass(ClassFile.of().parse(bytes), FIXED.get(name));
        }
        write(folder, name, rewriter.rewrite(bytes));
      }
    }
    for (var hook : Hooks.class.getNestMembers()) {
      var name = hook.getName().replace('.', '/');
      write(folder, name, RewritingLoader.read(name));
    }
  }

  private static void write(Path folder, String name, byte[] bytes) throws IOException {
    var file = folder.resolve(name + ".class");
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  /** All identity hashes are equal in that JVM, which would make large tables of classes slow. */
  private static void hashByName(ClassBuilder type) {
    type.withMethodBody(
        "hashCode",
        MethodTypeDesc.of(CD_int),
        ClassFile.ACC_PUBLIC,
        code ->
            code.aload(0)
                .invokevirtual(CD_Class, "getName", MethodTypeDesc.of(CD_String))
                .invokevirtual(CD_String, "hashCode", MethodTypeDesc.of(CD_int))
                .ireturn());
  }

  /** Ends the thread that resumes virtual threads at monitors, since the scheduler does that. */
  private static void dropUnblocker(ClassBuilder type, ClassElement element) {
    if (element instanceof MethodModel method
        && method.methodName().equalsString("unblockVirtualThreads")) {
      type.withMethodBody(
          method.methodName(),
          method.methodType(),
          method.flags().flagsMask(),
          CodeBuilder::return_);
    } else {
      type.with(element);
    }
  }

  /** The order of {@code Set.of} and {@code Map.of} depends on the time of the JVM's start. */
  private static void fixSalt(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call && call.name().equalsString("nanoTime")) {
      code.lconst_1();
    } else {
      code.with(element);
    }
  }
}
