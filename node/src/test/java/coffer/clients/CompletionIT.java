package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that the packages install for shells. */
final class CompletionIT {
  @Test
  void bashCompletesCommandsVerbsAndOptions(@TempDir Path folder) throws Exception {
    var printed = Coffer.launch("completion", "bash");
    assertTrue(printed.endsWith("\nexit 0"), printed);
    var script = Files.writeString(folder.resolve("coffer"), printed.replaceFirst("exit 0$", ""));
    var session =
        """
        . "$1"
        offer() { COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE=$*; _complete_coffer; echo "${COMPREPLY[*]}"; }
        offer coffer acc
        offer coffer account su
        offer coffer account quota --pro
        offer coffer target add ''
        offer coffer token --po
        """;
    var bash =
        new ProcessBuilder("bash", "-c", session, "bash", script.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertEquals(
        List.of("account", "suspend", "--profile", "webhook site", ""),
        new String(bash.getInputStream().readAllBytes(), UTF_8).lines().toList());
    assertEquals(0, bash.waitFor());
  }

  @Test
  void zshHasAFunctionForEachVerb() {
    var script = Coffer.run("completion", "zsh");
    assertTrue(script.startsWith("#compdef coffer\n"), script);
    assertTrue(script.contains("'quota:Sets how much an account'\\''s buckets"), script);
    assertTrue(script.contains("\n_coffer_account_quota() {\n"), script);
    assertTrue(script.contains("(default\\: data)]:DIR:_files -/'"), script);
  }
}
