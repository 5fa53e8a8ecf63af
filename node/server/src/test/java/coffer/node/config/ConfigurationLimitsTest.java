package coffer.node.config;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files on which the library alone would run out of stack or memory. */
final class ConfigurationLimitsTest {
  @TempDir Path folder;

  private Config parse(String text) throws IOException {
    return ConfigurationText.parse(Files.writeString(folder.resolve("coffer.conf"), text));
  }

  private void assertRefused(String cause, String text) {
    var message = assertThrows(StartException.class, () -> parse(text)).getMessage();
    assertTrue(message.contains(cause), message);
  }

  /** In each line, THIS is its number and LAST the one before. */
  private static String lines(int count, String line) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(at -> line.replace("THIS", "" + at).replace("LAST", "" + (at - 1)) + "\n")
        .collect(joining());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include \"coffer.conf\"",
        "include \"coffer\"",
        "include \"other.conf\"",
        "a { include required(\"./coffer.conf\") }",
        "include file(\"FOLDER/coffer.conf\")"
      })
  void fileCannotIncludeItself(String text) throws IOException {
    Files.writeString(folder.resolve("other.conf"), "include \"coffer.conf\"");
    assertRefused("includes itself", text.replace("FOLDER", folder.toString()));
  }

  @Test
  void includesAreLimited() throws IOException {
    Files.writeString(folder.resolve("0.conf"), "a = 1");
    for (int at = 1; at <= 16; at++) {
      Files.writeString(folder.resolve(at + ".conf"), lines(2, "include \"" + (at - 1) + "\""));
    }
    assertEquals(1, parse("include \"3\"\ninclude \"missing\"").getInt("a"));
    assertRefused("16 deep", "include \"16\"");
    assertRefused("1,000 includes", "include \"15\"");
    assertRefused("missing, which does not exist", "include required(\"missing\")");
    Files.writeString(folder.resolve("large.conf"), "#".repeat(1 << 20));
    assertRefused("16 MiB", lines(16, "include \"large\""));
  }

  @Test
  void levelsAreLimited() throws IOException {
    assertRefused("line 2: more than 64 levels", "\na = " + "[".repeat(100_000));
    assertRefused("64 levels", "a.".repeat(50_000) + "a = 1");
    assertRefused("64 levels", "\"a\".".repeat(50_000) + "a = 1");
    assertRefused("64 levels", "a.b.c {\n".repeat(22));
    assertEquals(1, parse("a{".repeat(64) + "a=1" + "}".repeat(64)).getInt("a.".repeat(64) + "a"));
    var marks = "[.".repeat(100);
    var text = "a = \"\\\"M\" # M\nb = \"\"\"\"\nM\"\"\" // M\n".replace("M", marks);
    assertEquals("\"" + marks, parse(text + lines(100, "c.d.eTHIS = 1.5")).getString("a"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "aTHIS = ${aLAST}${aLAST}",
        "aTHIS = [${aLAST}, ${aLAST}]",
        "aTHIS { x = ${aLAST}, y = ${aLAST} }",
        "a0 = ${a0}${a0}",
        "b = ${?c} { aTHIS = ${?b.aLAST}${?b.aLAST}x }"
      })
  void substitutionsCannotExplode(String line) {
    assertRefused("16 MiB with its ${substitutions}", "a0 = x\n" + lines(40, line));
  }

  @Test
  void chainsAndCyclesAreNamed() {
    assertRefused("too long a chain", lines(20_000, "aLAST = ${aTHIS}") + "a20000 = 1");
    assertRefused("refers to itself", "a = ${b}\nb = ${a}");
  }

  @Test
  void usualSubstitutionsAreMade() throws IOException {
    var config =
        parse(
            "base { policy = \"${aws:username}\" }\nlist = []\n"
                + lines(1000, "users.uTHIS = ${base} { path = ${PATH} }")
                + lines(40, "list += { policy = ${base.policy}, n = THIS }"));
    assertEquals("${aws:username}", config.getString("users.u1000.policy"));
    assertEquals(40, config.getList("list").size());
  }
}
