package coffer.simulation.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class RewritingTest {
  private static List<String> questionsAboutTheProcessors(byte[] type) {
    return Rewriter.FORMAT.parse(type).methods().stream()
        .flatMap(method -> method.code().orElseThrow().elementStream())
        .filter(InvokeInstruction.class::isInstance)
        .map(call -> ((InvokeInstruction) call).name().stringValue())
        .filter(name -> name.contains("Cpu"))
        .distinct()
        .toList();
  }

  private static OptionalInt boundIn(String type, String method) throws IOException {
    return BoundCalls.find(
        Rewriter.FORMAT.parse(RewritingLoader.read(type)).methods().stream()
            .filter(one -> one.methodName().equalsString(method))
            .findFirst()
            .orElseThrow());
  }

  static boolean hasRoom(long index, long applied, int count) {
    return count > 1 && applied >= index && count < 64;
  }

  static boolean fits(int count, int max) {
    return count > 1 && count <= max;
  }

  @Test
  void boundIsALargeConstantOrElseAVariable() throws IOException {
    var self = RewritingTest.class.getName().replace('.', '/');
    assertEquals(OptionalInt.of(2), boundIn(self, "hasRoom"));
    assertEquals(OptionalInt.of(1), boundIn(self, "fits"));
    assertEquals(OptionalInt.empty(), boundIn(self, "boundIn"));
  }

  /** A backup slows down on a busy machine, which would give a seed another trace there. */
  @Test
  void nodesCannotSeeTheLoadOfTheRealMachine() throws IOException {
    var original = RewritingLoader.read("coffer/node/backup/OtherLoad");
    assertEquals(List.of("getProcessCpuTime", "getCpuLoad"), questionsAboutTheProcessors(original));
    assertEquals(List.of(), questionsAboutTheProcessors(new Rewriter(List.of()).rewrite(original)));
  }
}
