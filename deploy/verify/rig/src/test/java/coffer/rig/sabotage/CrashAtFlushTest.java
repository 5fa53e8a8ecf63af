package coffer.rig.sabotage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.InvokeInstruction;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class CrashAtFlushTest {
  /** Flushes a file on request. */
  @SuppressWarnings("UnusedMethod") // only its class file is used
  private static final class Writer {
    static void end(FileChannel file, boolean flushed) throws IOException {
      if (flushed) {
        file.force(true);
      }
      file.close();
    }
  }

  private static byte[] bytes(Class<?> of) throws IOException {
    try (var in = of.getResourceAsStream("/" + of.getName().replace('.', '/') + ".class")) {
      return Objects.requireNonNull(in).readAllBytes();
    }
  }

  private static List<String> calls(byte[] bytes) {
    return ClassFile.of().parse(bytes).methods().stream()
        .flatMap(method -> method.code().stream())
        .flatMap(code -> code.elementStream())
        .filter(InvokeInstruction.class::isInstance)
        .map(InvokeInstruction.class::cast)
        .map(call -> call.owner().asInternalName() + "." + call.name().stringValue())
        .filter(call -> !call.endsWith("<init>"))
        .toList();
  }

  @Test
  void onlyFlushesAreCounted() throws IOException {
    var changed = CrashAtFlush.rewrite(bytes(Writer.class));
    assertNotNull(changed);
    assertEquals(
        List.of("coffer/rig/sabotage/CrashAtFlush.force", "java/nio/channels/FileChannel.close"),
        calls(changed));
    assertNull(CrashAtFlush.rewrite(bytes(Action.class)));
  }
}
