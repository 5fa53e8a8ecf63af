package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which Maven {@code deploy/bin/build.sh} runs, in a checkout and with a path of their own. */
final class BuildScriptTest {
  private static final String BUILD =
      "-q -B -Dstyle.color=never -DskipTests -pl node -am package\n";

  @TempDir private Path folder;

  @BeforeEach
  void makeCheckout() throws IOException {
    Files.createDirectories(folder.resolve("deploy/bin"));
    Files.copy(
        SourcesTest.CHECKOUT.resolve("deploy/bin/build.sh"), folder.resolve("deploy/bin/build.sh"));
    Files.createDirectory(folder.resolve("path"));
    for (var tool : List.of("basename", "dirname", "grep", "readlink")) {
      script("path/" + tool, "exec /usr/bin/" + tool + " \"$@\"");
    }
    script("mvnw", "echo \"wrapper $JAVA_HOME\" $*");
  }

  private void script(String name, String command) throws IOException {
    var file = Files.writeString(folder.resolve(name), "#!/bin/bash\n" + command + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private String built() throws Exception {
    var builder = new ProcessBuilder("/bin/bash", "-c", ". deploy/bin/build.sh; build node");
    builder.directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("PATH", folder.resolve("path").toString());
    builder.environment().put("COFFER_JAVA_HOME", System.getProperty("java.home"));
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    assertTrue(output.startsWith("bash: building\n"), output);
    return output.substring("bash: building\n".length());
  }

  @Test
  void theInstalledMavenBuilds() throws Exception {
    script("path/mvn", "echo \"installed $JAVA_HOME\" $*");
    assertEquals("installed " + System.getProperty("java.home") + " " + BUILD, built());
  }

  @Test
  void theWrapperBuildsWhereNoMavenIsInstalled() throws Exception {
    assertEquals("wrapper " + System.getProperty("java.home") + " " + BUILD, built());
  }
}
