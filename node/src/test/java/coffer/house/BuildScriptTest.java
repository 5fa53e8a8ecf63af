package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code deploy/bin/build.sh} runs Maven, in a checkout and with a path of their own. */
final class BuildScriptTest {
  private static final String BUILD =
      System.getProperty("java.home")
          + " -B -Dstyle.color=never -DskipTests -pl node -am -Dtrain=false package";
  private static final String PROGRAMS =
      "basename dirname find flock grep mkdir readlink sleep tail tee touch";

  @TempDir private Path folder;

  @BeforeEach
  void makeCheckout() throws IOException {
    Files.createDirectories(folder.resolve("deploy/bin"));
    Files.copy(
        SourcesTest.CHECKOUT.resolve("deploy/bin/build.sh"), folder.resolve("deploy/bin/build.sh"));
    for (var module : List.of(".", "kms-actor", "http-api", "node", "node/storage")) {
      Files.createDirectories(folder.resolve(module + "/src/main"));
      Files.createFile(folder.resolve(module + "/pom.xml"));
    }
    Files.createDirectories(folder.resolve("node/target/lib"));
    Files.createDirectory(folder.resolve("path"));
    for (var program : PROGRAMS.split(" ")) {
      script("path/" + program, "exec /usr/bin/" + program + " \"$@\"");
    }
    script("mvnw", "echo \"wrapper $JAVA_HOME\" $* >> builds");
  }

  private void script(String name, String command) throws IOException {
    var file = Files.writeString(folder.resolve(name), "#!/bin/bash\n" + command + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Returns the lines of standard error; standard output is the command's. */
  private List<String> run(int exitCode, String commands) throws Exception {
    var builder = new ProcessBuilder("/bin/bash", "-euc", ". deploy/bin/build.sh; " + commands);
    builder.directory(folder.toFile()).redirectOutput(folder.resolve("output").toFile());
    builder.environment().clear();
    builder.environment().put("PATH", folder.resolve("path").toString());
    builder.environment().put("COFFER_JAVA_HOME", System.getProperty("java.home"));
    var process = builder.start();
    var said = process.errorReader().readAllLines();
    assertEquals(exitCode, process.waitFor(), said::toString);
    assertEquals("", Files.readString(folder.resolve("output")));
    return said;
  }

  private List<String> builds() throws IOException {
    return Files.readAllLines(folder.resolve("builds"));
  }

  @ParameterizedTest
  @CsvSource({"3.10.0, installed", "3.9.16, wrapper"})
  void theInstalledMavenBuildsIfItIsNewEnough(String version, String used) throws Exception {
    script(
        "path/mvn",
        """
        [[ $1 != --version ]] || { echo "Apache Maven %s"; exit; }
        echo "installed $JAVA_HOME" $* >> builds\
        """
            .formatted(version));
    run(0, "build_node");
    assertEquals(List.of(used + " " + BUILD), builds());
  }

  @Test
  void theWrapperBuildsWhereNoMavenIsInstalled() throws Exception {
    run(0, "build_node");
    assertEquals(List.of("wrapper " + BUILD), builds());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http-api/src/main", "node/storage/src/main", "node/storage/pom.xml"})
  void onlyAChangedSourceIsBuiltAgain(String source) throws Exception {
    run(0, "build_node");
    assertEquals(List.of(), run(0, "build_node"));
    var later = FileTime.from(Instant.now().plusSeconds(60));
    Files.setLastModifiedTime(folder.resolve(source), later);
    assertEquals(List.of(), run(0, "COFFER_BUILD=never build_node"));
    run(0, "build_node");
    assertEquals(2, builds().size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"flock", "perl"})
  void twoCommandsShareOneBuild(String locker) throws Exception {
    Files.delete(folder.resolve("path/flock"));
    script("path/" + locker, "exec /usr/bin/" + locker + " \"$@\"");
    script("mvnw", "sleep 0.3; echo once >> builds");
    run(0, "build_node & build_node; wait $!");
    assertEquals(List.of("once"), builds());
  }

  @Test
  void nodeIsTrainedOnceUnlessThatIsTurnedOff() throws Exception {
    script("deploy/bin/prepare", "echo training >&2; touch node/target/trained");
    assertEquals(
        List.of(),
        run(0, "COFFER_BUILD=never train_node_once; COFFER_TRAIN=false train_node_once"));
    assertEquals(List.of("training"), run(0, "train_node_once; train_node_once"));
  }

  @Test
  void missingBuildIsNamedWhereNoneMayRun() throws Exception {
    Files.delete(folder.resolve("node/target/lib"));
    assertLinesMatch(
        List.of("bash: nothing is built yet.*"), run(1, "COFFER_BUILD=never build_node"));
  }

  @Test
  void stepsAreShown() throws Exception {
    script(
        "mvnw",
        """
        echo '[INFO] --- compiler:3.14.1:compile (default-compile) @ http-api ---
        [INFO] Compiling 12 source files with javac
        prepare: linking the Java runtime
        [INFO] BUILD SUCCESS'
        """);
    assertLinesMatch(
        List.of(
            "bash: building node.*",
            "bash: +\\d+ s  compiling http-api \\(12 files\\)",
            "bash: +\\d+ s  linking the Java runtime",
            "bash: +\\d+ s  built"),
        run(0, "build_node"));
  }

  @Test
  void aFailedBuildShowsItsErrorAndDoesNotCount() throws Exception {
    script("mvnw", "echo '[ERROR] Node.java:[1,1] not a statement'; exit 1");
    var said = run(1, "build_node");
    assertTrue(said.contains("[ERROR] Node.java:[1,1] not a statement"), said::toString);
    assertFalse(Files.exists(folder.resolve("node/target/lib/.complete")));
  }
}
