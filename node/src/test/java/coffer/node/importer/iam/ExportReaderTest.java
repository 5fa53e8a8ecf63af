package coffer.node.importer.iam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExportReaderTest {
  private static void assertRefused(String cause, Path archive) {
    var message =
        String.valueOf(
            assertThrows(StartException.class, () -> IamImport.read(archive)).getMessage());
    assertTrue(message.contains(cause), message);
    assertFalse(message.contains("hidden") || message.contains(SampleExport.SECRET), message);
  }

  @Test
  void readsWhatMinioWrites(@TempDir Path folder) throws IOException {
    var export = ExportReader.read(new SampleExport().writeTo(folder));
    assertEquals(List.of("home", "readonly"), export.policiesOfUser("alice"));
    assertEquals(
        List.of(Instant.parse("2099-06-01T00:00:00Z")),
        export.serviceAccounts().values().stream()
            .map(MinioExport.ServiceAccount::expiration)
            .flatMap(Optional::stream)
            .toList());
    assertEquals(List.of(), export.unknown());
    assertFalse(export.toString().contains(SampleExport.SECRET));
  }

  @Test
  void truncatedOrDamagedArchiveIsRefused(@TempDir Path folder) throws IOException {
    var archive = new SampleExport().writeTo(folder);
    var whole = Files.readAllBytes(archive);
    for (int length = 0; length < whole.length; length += 97) {
      assertRefused("truncated", Files.write(archive, Arrays.copyOf(whole, length)));
    }
    whole[100] ^= 1;
    assertRefused("damaged", Files.write(archive, whole));
    assertRefused("no such file", folder.resolve("missing.zip"));
  }

  @Test
  void foreignUnfinishedOrHugeArchiveIsRefused(@TempDir Path folder) throws IOException {
    var export = new SampleExport();
    export.files.put("iam-assets/users.json", " ".repeat(ExportFiles.FILE_BYTES_MAX + 1));
    assertRefused("users.json is larger than 32 MiB", export.writeTo(folder));
    export.files.remove("iam-assets/users.json");
    assertRefused("lacks iam-assets/users.json", export.writeTo(folder));
    export.files.clear();
    export.files.put("photos/policy.json", "{}");
    assertRefused("not from mc admin cluster iam export", export.writeTo(folder));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          users | {'a':{'secretKey':hidden}} | not well-formed JSON
          users | ['hidden'] | not a JSON object
          users | {'a':'hidden'} | the entry a of iam-assets/users.json
          users | {'a':{'secretKey':'hidden'}} | lacks the text status
          users | {'a':{'secretKey':'x','status':'hidden'}} | unknown status
          users | {'bob-off':{'secretKey':'hidden','status':'enabled'}} | both a user and
          groups | {'a':{'status':'enabled','members':'hidden'}} | not a list of names
          svcaccts | {'a':{'parent':'b','secretKey':'c','status':'on','expiration':'hidden'}} | not a time
          svcaccts | {'a':{'parent':'b','secretKey':'c','status':'on','sessionPolicy':'hidden'}} | not an object
          """)
  void malformedFileIsNamedWithoutItsValues(
      String file, String json, String cause, @TempDir Path folder) throws IOException {
    var export = new SampleExport();
    export.files.put("iam-assets/" + file + ".json", json.replace('\'', '"'));
    assertRefused(cause, export.writeTo(folder));
  }
}
