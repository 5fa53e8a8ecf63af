package coffer.node.importer.iam;

import coffer.node.config.StartException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The JSON files in the archive, which is never unpacked to a disk.
 *
 * @param objects by the names in {@link #REQUIRED} and {@link #OPTIONAL}
 * @param others the paths of all other files
 */
record ExportFiles(Map<String, JsonNode> objects, List<String> others) {
  static final String FOLDER = "iam-assets/";
  static final int FILE_BYTES_MAX = 32 << 20;
  private static final int FILES_MAX = 1000;
  private static final String OPTIONAL = "stsuser_mappings.json";
  private static final List<String> REQUIRED =
      List.of(
          "policies.json",
          "users.json",
          "groups.json",
          "svcaccts.json",
          "user_mappings.json",
          "group_mappings.json");
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  static ExportFiles read(Path archive) {
    if (!Files.isRegularFile(archive) || !Files.isReadable(archive)) {
      throw refused(archive, "there is no such file, or it may not be read");
    }
    try (var zip = new ZipFile(archive.toFile())) {
      if (zip.stream().noneMatch(entry -> entry.getName().startsWith(FOLDER))) {
        throw refused(
            archive,
            "it has no folder " + FOLDER + ", so it is not from mc admin cluster iam export");
      }
      if (zip.size() > FILES_MAX) {
        throw refused(archive, "it has more than " + FILES_MAX + " files");
      }
      return read(archive, zip);
    } catch (ZipException | EOFException | IllegalArgumentException damaged) {
      throw refused(archive, "it is not a ZIP archive, or it is truncated, damaged or encrypted");
    } catch (IOException failed) {
      throw refused(archive, "it cannot be read: " + failed.getMessage());
    }
  }

  private static ExportFiles read(Path archive, ZipFile zip) throws IOException {
    var objects = new HashMap<String, JsonNode>();
    var others = new ArrayList<String>();
    for (var entry : zip.stream().filter(one -> !one.isDirectory()).toList()) {
      var path = entry.getName();
      var name = path.startsWith(FOLDER) ? path.substring(FOLDER.length()) : "";
      if (!REQUIRED.contains(name) && !name.equals(OPTIONAL)) {
        others.add(path);
      } else if (objects.put(name, object(archive, zip, entry)) != null) {
        throw refused(archive, "it has " + path + " twice");
      }
    }
    for (var name : REQUIRED) {
      if (!objects.containsKey(name)) {
        throw refused(archive, "it lacks " + FOLDER + name + ", so the export did not finish");
      }
    }
    return new ExportFiles(objects, others);
  }

  private static JsonNode object(Path archive, ZipFile zip, ZipEntry entry) throws IOException {
    byte[] bytes;
    try (var in = zip.getInputStream(entry)) {
      bytes = in.readNBytes(FILE_BYTES_MAX + 1);
    }
    if (bytes.length > FILE_BYTES_MAX) {
      throw refused(
          archive, entry.getName() + " is larger than " + (FILE_BYTES_MAX >> 20) + " MiB");
    }
    var checksum = new CRC32();
    checksum.update(bytes);
    if (checksum.getValue() != entry.getCrc()) {
      throw refused(archive, entry.getName() + " is damaged: its checksum is wrong");
    }
    try {
      var object = JSON.readTree(bytes);
      if (!object.isObject()) {
        throw refused(archive, entry.getName() + " is not a JSON object");
      }
      return object;
    } catch (JsonProcessingException malformed) {
      // Without the parser's message, which could quote a secret.
      throw refused(archive, entry.getName() + " is not well-formed JSON");
    }
  }

  static StartException refused(Path archive, String reason) {
    return new StartException("the IAM export " + archive + " is unusable: " + reason);
  }
}
