package coffer.http.batch.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.InMemoryJobObjects;
import coffer.store.job.JobException;
import coffer.store.job.Manifest;
import coffer.store.job.Task;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

final class InventoryTasksTest {
  private final InMemoryJobObjects objects = new InMemoryJobObjects();

  private static byte[] gzip(String... members) throws IOException {
    var packed = new ByteArrayOutputStream();
    for (var member : members) {
      try (var packer = new GZIPOutputStream(packed)) {
        packer.write(member.getBytes(UTF_8));
      }
    }
    return packed.toByteArray();
  }

  private String json(String schema, byte[]... files) {
    var entries = new ArrayList<String>();
    for (var file : files) {
      var key = "in/data/" + entries.size() + ".csv.gz";
      objects.put(key, file);
      entries.add("{\"key\":\"%s\",\"MD5checksum\":\"%s\"}".formatted(key, RowFiles.md5Hex(file)));
    }
    return """
    {"destinationBucket": "arn:aws:s3:::files", "fileFormat": "CSV",
     "fileSchema": "%s", "files": %s}
    """
        .formatted(schema, entries);
  }

  private Manifest manifest(String json) {
    return new Manifest.Inventory(objects.put("manifest.json", json.getBytes(UTF_8)));
  }

  private void assertFails(String cause, String json) {
    var reason = assertThrows(JobException.class, () -> objects.tasks(manifest(json))).getMessage();
    assertTrue(String.valueOf(reason).contains(cause), reason);
  }

  private static String rows(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj("\"data\",\"a+%d\",\"7\"\n"::formatted)
        .collect(Collectors.joining());
  }

  @Test
  void filesAreReadInTurn() throws IOException {
    var json =
        json(
            "Bucket, Key, Size",
            gzip(rows(0, 1500), rows(1500, 2500)),
            gzip(""),
            gzip(rows(2500, 3500)));
    assertEquals(
        IntStream.range(0, 3500)
            .mapToObj(n -> new Task("data", "a " + n, Optional.empty()))
            .toList(),
        objects.tasks(manifest("\uFEFF" + json)));
    assertEquals(List.of(), objects.tasks(manifest(json("Bucket, Key"))));
  }

  @Test
  void rowWithoutAnIdIsTheNullVersion() throws IOException {
    var file = gzip("data,a,,true\ndata,a,v1,false\ndata,b,null,true\n");
    assertEquals(
        List.of("null", "v1", "null"),
        objects.tasks(manifest(json("Bucket, Key, VersionId, IsLatest", file))).stream()
            .map(task -> task.versionId().orElseThrow())
            .toList());
  }

  @Test
  void changedOrDamagedFileFailsTheJob() throws IOException {
    var file = gzip(rows(0, 10));
    var json = json("Bucket, Key, Size", file);
    objects.put("in/data/0.csv.gz", gzip(rows(0, 9)));
    assertFails("its MD5 is not that in manifest.json", json);
    assertFails("is incomplete", json("Bucket, Key, Size", Arrays.copyOf(file, file.length - 9)));
    assertFails("gzip", json("Bucket, Key, Size", rows(0, 1).getBytes(UTF_8)));
    assertFails("Line 2 of \"1.csv.gz\"", json("Bucket, Key, Size", file, gzip("\nother,a,1")));
  }

  @Test
  void fileThatIsReplacedMidwayIsNotReadOn() throws IOException {
    var manifest = manifest(json("Bucket, Key, Size", gzip(rows(0, 1001))));
    try (var first = Manifests.open(manifest, Optional.empty(), objects);
        var second = Manifests.open(manifest, first.next().next(), objects)) {
      objects.put("in/data/0.csv.gz", gzip(rows(1, 1002)));
      assertEquals("PreconditionFailed", assertThrows(JobException.class, second::next).code());
    }
  }

  @Test
  void otherFilesAreNoInventory() {
    var json = json("Bucket, Key");
    assertFails("Line 1: The manifest is not valid JSON", "data,a\n");
    assertFails("Line 3: The manifest is not valid JSON", json + json);
    assertFails("lacks fileFormat", "");
    assertFails("lacks fileFormat", "{\"Format\": \"Report_CSV_20180820\"}");
    assertFails("\"Parquet\", not CSV", json.replace("CSV", "Parquet"));
    assertFails("Bucket and Key once", json("Bucket, Size"));
    assertFails("lacks the list files", json.replace("\"files\"", "\"Files\""));
  }

  private String listing(String entry, int count) {
    return json("Bucket, Key").replace("[]", "[" + (entry + ",").repeat(count - 1) + entry + "]");
  }

  @Test
  void listOfFilesIsLimited() {
    assertFails("lacks key", listing("{}", 2_790_000));
    assertFails("lacks key", listing("[{\"key\":\"a\"}]", 1));
    assertFails("100,000 files", listing("{\"key\":\"a\"}", InventoryFiles.FILES_MAX + 1));
    assertFails("too long", listing("{\"key\":\"" + "a".repeat(3000) + "\"}", 1));
    assertFails("16 levels", listing("{\"other\":" + "[".repeat(100_000), 1));
    assertFails("has key twice", listing("{\"key\":\"a\",\"key\":\"b\"}", 1));
    assertFails("not valid JSON", listing("{\"key\":\"a\"}", 2).replace("]}", ""));
  }

  @Test
  void onlyAWindowOfFilesIsKept() throws IOException {
    var files = new byte[InventoryFiles.WINDOW_FILES + 2][];
    for (int number = 0; number < files.length; number++) {
      files[number] = gzip(rows(number, number + 1));
    }
    var manifest = manifest(json("Bucket, Key, Size", files));
    var found = objects.find(InMemoryJobObjects.BUCKET, "manifest.json", Optional.empty());
    assertEquals(
        InventoryFiles.WINDOW_FILES, InventoryFiles.read(found, 1, objects).window().size());
    assertEquals(
        IntStream.range(0, files.length).mapToObj(number -> "a " + number).toList(),
        objects.tasks(manifest).stream().map(Task::key).toList());
  }

  @Test
  void whatAFileUnpacksToIsLimited() throws IOException {
    var empty = new String[5000];
    Arrays.fill(empty, "");
    assertFails("100 empty gzip members", json("Bucket, Key", gzip(empty)));
    assertFails("longer than 64 KiB", json("Bucket, Key", gzip("a".repeat(1 << 20))));
    var packed = gzip("a".repeat(600), "", "a".repeat(400));
    try (var fits = new UnpackedFile(new ByteArrayInputStream(packed), "f", 1000);
        var larger = new UnpackedFile(new ByteArrayInputStream(packed), "f", 999)) {
      assertEquals(1000, fits.readAllBytes().length);
      assertThrows(JobException.class, larger::readAllBytes);
    }
  }

  @Test
  void pageOfLongRowsEndsEarly() throws IOException {
    var manifest = manifest(json("Bucket, Key", gzip((" ".repeat(60_000) + "\n").repeat(40))));
    try (var source = Manifests.open(manifest, Optional.empty(), objects)) {
      assertEquals(18, source.next().emptyRows());
    }
  }
}
