package coffer.http.s3.header;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EncodedWordsTest {
  @ParameterizedTest
  @CsvSource({
    "=?UTF-8?Q?actually-ascii?=, actually-ascii",
    "=?UTF-8?B?YWJj?=, abc",
    "=?utf-8?q?=C3=84_b?=, Ä b",
    "=?ISO-8859-1?Q?=E9?=, é",
    "=?UTF-8?Q?a?= =?UTF-8?Q?b?=, ab",
    "x =?UTF-8?Q?a?= y =?UTF-8?B?YWJj?= z, x a y abc z"
  })
  void decodesWords(String encoded, String decoded) {
    assertEquals(decoded, EncodedWords.decode(encoded));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plain",
        "=?",
        "=?UTF-8?Q?a",
        "=?UTF-8?B?=GGG?=",
        "=?UTF-8?Q?=C3?=",
        "=?UTF-8?Q?=4?=",
        "=?UTF-8?Q?=0D=0AEvil:_a?=",
        "=?UTF-8?B?AAECAw==?=",
        "=?UTF-8?X?a?=",
        "=?KLINGON?Q?a?="
      })
  void keepsOtherText(String value) {
    assertEquals(value, EncodedWords.decode(value));
  }

  /** The values are answers of S3. */
  @Test
  void encodesAsS3() {
    assertEquals("! \"#$%&'()*+,-./\t", EncodedWords.encode("! \"#$%&'()*+,-./\t"));
    assertEquals("=?UTF-8?Q?=C3=84M=C3=84Z=C3=95=C3=91_S3?=", EncodedWords.encode("ÄMÄZÕÑ S3"));
    assertEquals(
        "=?UTF-8?Q?test=5F=E2=80=94=5Ffile%E2%80%94=5F=C3=A9=5F2=3F.pdf?=",
        EncodedWords.encode("test_—_file%E2%80%94_é_2?.pdf"));
    assertEquals("=?UTF-8?B?77+977+9?=", EncodedWords.encode("\uFFFD\uFFFD"));
  }

  @Test
  void valuesThatAHeaderWouldChangeAreEncoded() {
    for (var value : List.of(" padded ", "=?UTF-8?Q?a?=")) {
      assertEquals(value, EncodedWords.decode(EncodedWords.encode(value).strip()));
    }
  }
}
