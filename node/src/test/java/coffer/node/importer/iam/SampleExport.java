package coffer.node.importer.iam;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** An export of MinIO's release of 2025-01-20, whose secrets all begin with {@link #SECRET}. */
public final class SampleExport {
  public static final String SECRET = "made-up-";
  public static final String ROOT = "rootadmin";
  private static final JsonMapper JSON = new JsonMapper();

  final Map<String, String> files = new TreeMap<>();

  public SampleExport() throws IOException {
    try (var all = Files.list(Path.of("src/test/resources/minio/iam-assets"))) {
      for (var file : all.toList()) {
        files.put("iam-assets/" + file.getFileName(), Files.readString(file));
      }
    }
  }

  /** Replaces an entry by JSON with single quotes; an empty text removes it. */
  SampleExport with(String file, String name, String json) {
    var path = "iam-assets/" + file + ".json";
    try {
      var entries = (ObjectNode) JSON.readTree(Objects.requireNonNull(files.get(path)));
      entries.remove(name);
      if (!json.isEmpty()) {
        entries.set(name, JSON.readTree(json.replace('\'', '"')));
      }
      files.put(path, entries.toString());
      return this;
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  SampleExport withPolicy(String name, String statements) {
    return with("policies", name, "{'Version':'2012-10-17','Statement':[" + statements + "]}");
  }

  public Path writeTo(Path folder) throws IOException {
    var archive = folder.resolve("iam-info.zip");
    try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (var file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return archive;
  }
}
