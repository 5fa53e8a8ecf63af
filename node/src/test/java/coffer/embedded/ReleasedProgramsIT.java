package coffer.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of the last release runs in a JVM with the documented flags, which then ends. */
final class ReleasedProgramsIT {
  public static void main(String[] folder) throws Exception {

    ProgramFor050.run(Path.of(folder[0], "0.5.0"));
  }

  @Test
  void programStartsANodeAndEnds(@TempDir Path folder) throws Exception {
    var output = folder.resolve("output");
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "-Xmx512m",
            "-XX:TieredStopAtLevel=1",
            "-Dcoffer.warming-rounds=0",
            ReleasedProgramsIT.class.getName(),
            folder.toString());
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    var process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertTrue(process.waitFor(Duration.ofMinutes(3)), Files.readString(output));
      assertEquals(0, process.exitValue(), Files.readString(output));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
