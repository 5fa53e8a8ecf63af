package coffer.lab.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The lab's commands as a shell runs them, with a lab of one node. */
@Order(1)
@Timeout(300)
final class LauncherIT {
  private static final Path BIN =
      Path.of(System.getProperty("coffer.installation"), "deploy/bin").toAbsolutePath();

  @TempDir private static Path folder;

  @BeforeAll
  static void up() throws IOException, InterruptedException {
    shell("umask 022; coffer lab up --folder lab --zones 1");
  }

  @AfterAll
  static void down() throws IOException, InterruptedException {
    shell("coffer lab down --folder lab");
  }

  @Test
  void theCommandKeepsWhatItsCallerHasSet() throws IOException, InterruptedException {
    var printed =
        shell(
            """
            umask 027
            export CLASSPATH=mine.jar AWS_MAX_ATTEMPTS=1 AWS_SESSION_TOKEN=real-token
            coffer lab run --folder lab no-faults -- sh -c '
              curl --silent --output /dev/null $AWS_ENDPOINT_URL/b/k
              echo "got $(umask) $CLASSPATH $AWS_MAX_ATTEMPTS ${AWS_SESSION_TOKEN-nothing}"'
            """);
    assertTrue(printed.contains("got 0027 mine.jar 1 nothing\n"), printed);
    assertTrue(printed.contains("removed AWS_SESSION_TOKEN\n"), printed);
    assertFalse(printed.contains("real-token"), printed);
  }

  @Test
  void theCommandGetsItsWordsAsTheyWereTyped() throws IOException, InterruptedException {
    var printed =
        shell(
            """
            echo other words > body.json
            word=$(printf 'gr\\303\\266\\303\\237e')
            LC_ALL=C coffer lab run --folder lab no-faults -- sh -c '
              curl --silent --output /dev/null $AWS_ENDPOINT_URL/b/k
              echo "got $1 $(printf %s "$2" | od -An -tx1 | tr -d " ") $LC_ALL"' sh @body.json "$word"
            """);
    assertTrue(printed.contains("got @body.json 6772c3b6c39f65 C\n"), printed);
  }

  @Test
  void theCommandInTheReportReplaysTheRun() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("a half.conf"), "at 0s: slow-down 50%");
    var first =
        shell(
            """
            coffer lab run --folder lab --seed -5 'a half.conf' -- sh -c '
              curl --silent --parallel --output "answer#1" --write-out "%{url} %{http_code}\\n" \\
                "$AWS_ENDPOINT_URL/b/k[1-40]" | grep " 503$" | sort'
            """);
    var report = new ObjectMapper().readTree(folder.resolve("lab-report.json").toFile());
    var replay = report.path("replay").asText();
    assertTrue(first.contains("lab: to replay: " + replay + "\n"), first);
    assertFalse(throttled(first).isEmpty(), first);
    assertEquals(throttled(first), throttled(shell(replay)));
  }

  @Test
  void aFaultForTheNextRequestsEndsByItself() throws IOException, InterruptedException {
    var printed =
        shell(
            """
            eval "$(coffer lab status --folder lab | grep ' export ')"
            coffer lab inject --folder lab slow-down next 2 in b
            curl --silent --output "answer#1" --write-out "%{url} %{http_code}\\n" \\
              "$AWS_ENDPOINT_URL/b/k[1-4]"
            curl --silent "$AWS_ENDPOINT_URL/-/lab/faults"
            """);
    assertEquals(2, throttled(printed).size(), printed);
    assertTrue(printed.endsWith("\n[]\n"), printed);
  }

  @Test
  void oneFaultEndsAndTheOthersStay() throws IOException, InterruptedException {
    var printed =
        shell(
            """
            eval "$(coffer lab status --folder lab | grep ' export ')"
            faults=$AWS_ENDPOINT_URL/-/lab/faults
            for bucket in one two three; do
              curl --silent --output /dev/null --data "slow-down 100% in $bucket" "$faults"
            done
            one=$(coffer lab status --folder lab | sed -n 's/.* in one, .*, number //p')
            coffer lab heal --folder lab "$one"
            for number in "$one" $((one + 2)) 999 all; do
              curl --silent --write-out '%{http_code}\\n' --request DELETE "$faults/$number"
            done
            coffer lab heal --folder lab
            """);
    assertEquals(
        """
        ended: slow-down 100% in one
        200
        200
        there is no fault with the number 999
        400
        all is not the number of a fault
        400
        ended: slow-down 100% in two
        all nodes are ready
        """,
        printed);
  }

  private static List<String> throttled(String printed) {
    return printed.lines().filter(line -> line.matches("http\\S+ 503")).toList();
  }

  @Test
  void theLabsOwnFilesStayPrivate() throws IOException {
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(folder.resolve("lab/requests.jsonl")));
  }

  /** Runs a script that must succeed, and returns all that it has printed. */
  private static String shell(String script) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder("bash", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true);
    var variables = builder.environment();
    variables.keySet().removeIf(name -> name.startsWith("AWS_"));
    variables.merge("PATH", BIN.toString(), (others, own) -> own + ":" + others);
    // The build names this file relative to the module, but the script runs in another folder.
    variables.computeIfPresent(
        "COFFER_JAVA_OPTS", (_, all) -> all.replaceAll("-XX:CompilerDirectivesFile=\\S+", ""));
    variables.put("COFFER_BUILD", "never");
    variables.put("COFFER_JAVA_HOME", System.getProperty("java.home"));
    var process = builder.start();
    var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), printed);
    return printed;
  }
}
