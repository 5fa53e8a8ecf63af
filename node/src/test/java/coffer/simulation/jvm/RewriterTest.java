package coffer.simulation.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RewriterTest {
  private static List<String> questionsAboutTheProcessors(byte[] type) {
    return Rewriter.FORMAT.parse(type).methods().stream()
        .flatMap(method -> method.code().orElseThrow().elementStream())
        .filter(InvokeInstruction.class::isInstance)
        .map(call -> ((InvokeInstruction) call).name().stringValue())
        .filter(name -> name.contains("Cpu"))
        .distinct()
        .toList();
  }

  /** A backup slows down on a busy machine, which would give a seed another trace there. */
  @Test
  void nodesCannotSeeTheLoadOfTheRealMachine() throws IOException {
    var original = RewritingLoader.read("coffer/node/backup/OtherLoad");
    assertEquals(List.of("getProcessCpuTime", "getCpuLoad"), questionsAboutTheProcessors(original));
    assertEquals(List.of(), questionsAboutTheProcessors(new Rewriter(List.of()).rewrite(original)));
  }
}
