package coffer.node.importer.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import coffer.node.importer.report.PrintedReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BucketExportTest {
  private static final String VERSIONING =
      "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";

  @TempDir Path folder;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final PrintedReport report = new PrintedReport(new PrintStream(printed, true), true);

  private Path archive(Map<String, String> files) throws IOException {
    var file = folder.resolve("export.zip");
    try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (var entry : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return file;
  }

  private void assertRefused(Path file, String cause) {
    var message =
        assertThrows(StartException.class, () -> BucketExport.read(file, report)).toString();
    assertTrue(message.contains(cause), message);
  }

  @Test
  void settingsAreCarriedOverOrReported() throws IOException {
    var file =
        archive(
            Map.of(
                "one/versioning.xml", VERSIONING,
                "one/quota.json", "{\"quota\":1024,\"size\":0,\"rate\":0,\"requests\":0}",
                "one/notification.xml",
                    "<NotificationConfiguration><TopicConfiguration/></NotificationConfiguration>",
                "one/bucket-targets.json", "<BucketTargets></BucketTargets>",
                "one/new\nfile", ""));
    var settings =
        new BucketSettings(
            BucketExport.read(file, report).firstEntry().getValue(),
            "0",
            key -> Optional.empty(),
            report);
    assertEquals(List.of("versioning", "quota"), settings.titles());
    assertEquals(
        List.of(
            "not carried over: bucket one: the export has the unknown file new\\u000afile",
            "not carried over: bucket one: notifications: TopicConfiguration: events go only to"
                + " queues and webhooks"),
        printed.toString().lines().toList());
  }

  @Test
  void unusableArchivesAreRefusedWithTheCause() throws IOException {
    assertRefused(folder.resolve("absent.zip"), "no such file");
    assertRefused(archive(Map.of("iam-assets/users.json", "{}")), "not an export of buckets");
    assertRefused(archive(Map.of("photos/cat.jpg", "")), "no settings of buckets");
    assertRefused(archive(Map.of("one/lifecycle.xml", "<Lifecycle")), "bucket one: lifecycle");
    var file = archive(Map.of("one/versioning.xml", VERSIONING));
    var whole = Files.readAllBytes(file);
    assertRefused(Files.write(file, Arrays.copyOf(whole, whole.length - 30)), "truncated");
  }
}
