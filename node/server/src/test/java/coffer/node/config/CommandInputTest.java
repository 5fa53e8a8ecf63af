package coffer.node.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sizes and secret files, as options give them. */
final class CommandInputTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1.5TiB    | 1649267441664",
        "1.5 TiB   | 1649267441664",
        "7.68TB    | 7680000000000",
        "1PiB      | 1125899906842624",
        "2 pb      | 2000000000000000",
        "0.1 KiB   | 102",
        "1,234 MiB | 1293942784",
        "12 B      | 12",
        "50M       | 52428800",
        "50m       | 52428800",
        "2t        | 2199023255552",
        "3KB       | 3000",
        "3 mib     | 3145728",
        "1649267441664 | 1649267441664"
      })
  void sizeIsRead(String text, long bytes) {
    assertEquals(bytes, Quantities.bytes("--bytes", text));
    assertEquals(bytes, Quantities.rate("--rate", text + "/s"));
    assertEquals(OptionalLong.of(bytes), Units.bytes(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "0", "-1G", "1.5", "1,5G", "1,500TB", "1e9", "1..5G", "9000PiB", "G", "1Gbit", "1G/s"
      })
  void anythingElseIsRefused(String text) {
    assertEquals(
        "--bytes needs a size, for example 50MiB, not " + text,
        assertThrows(StartException.class, () -> Quantities.bytes("--bytes", text)).getMessage());
  }

  @Test
  void limitMayBeZeroOrNone() {
    assertEquals(OptionalLong.of(0), Quantities.byteLimit("--bytes", "0 B"));
    assertEquals(OptionalLong.empty(), Quantities.byteLimit("--bytes", "none"));
    assertEquals(OptionalLong.of(1_000_000), Quantities.countLimit("--objects", "1,000,000"));
    assertThrows(StartException.class, () -> Quantities.countLimit("--objects", "1,5"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void secretIsReadHoweverItWasSaved(String charset, @TempDir Path folder) throws IOException {
    for (var saved : new String[] {"sécret", "sécret\n", "\uFEFFsécret\r\n"}) {
      var file = Files.writeString(folder.resolve("secret"), saved, Charset.forName(charset));
      assertEquals("sécret", SecretFile.read("--secret-file", file));
    }
  }

  @Test
  void hyphenIsTheStandardInput() {
    var before = System.in;
    try {
      System.setIn(new ByteArrayInputStream("\uFEFFsecret\r\n".getBytes(UTF_8)));
      assertEquals("secret", SecretFile.read("--secret-file", Path.of("-")));
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void refusalNamesTheCauseAndNoContent(@TempDir Path folder) throws IOException {
    var file = Files.write(folder.resolve("secret"), new byte[] {'s', (byte) 0xE9, 'c'});
    assertEquals(
        "--secret-file " + file + ": line 1 is not UTF-8 text: save the file as UTF-8",
        assertThrows(StartException.class, () -> SecretFile.read("--secret-file", file))
            .getMessage());
  }
}
