package coffer.http.batch.manifest;

import static coffer.http.batch.manifest.ManifestObjects.invalid;

import coffer.store.job.JobException;
import coffer.store.job.JobObjects;
import coffer.store.job.JobObjects.Found;
import coffer.store.job.Manifest.Field;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code manifest.json} of an inventory report, as far as a job needs it. All of it is checked
 * as a stream, and only a window of its files is kept.
 *
 * @param bucket that has the files
 * @param fields their columns
 * @param count of all files
 * @param from the number of the window's first file
 */
record InventoryFiles(String bucket, List<Field> fields, int count, int from, List<File> window) {
  static final String BUCKET_ARN = "arn:aws:s3:::";

  /** More than fit into 8 MiB with the names and checksums that AWS and Coffer write. */
  static final int FILES_MAX = 100_000;

  static final int WINDOW_FILES = 500;

  private static final Set<String> OF_REPORT =
      Set.of("fileFormat", "destinationBucket", "fileSchema", "files");
  private static final Set<String> OF_FILE = Set.of("key", "MD5checksum");
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(16)
                  .maxNameLength(256)
                  .maxStringLength(2048)
                  .build())
          .build();

  /**
   * A compressed file of rows.
   *
   * @param md5 in hex; reports that people have filtered often lack it
   */
  record File(String key, Optional<String> md5) {}

  /** The file with a number from {@link #from} on; empty if it is past the window. */
  Optional<File> file(int number) {
    return Optional.of(number - from).filter(at -> at < window.size()).map(window::get);
  }

  static InventoryFiles read(Found object, int from, JobObjects objects) {
    if (object.size() > JobObjects.FILE_BYTES_MAX) {
      throw invalid("The manifest is larger than 8 MiB. Name the inventory's manifest.json.");
    }
    try (var content = ManifestObjects.read(object, 0, objects);
        var json = JSON.createParser(content)) {
      return read(json, from);
    } catch (StreamConstraintsException excessive) {
      throw invalid(
          "The manifest has more than 16 levels, a name of more than 256 bytes, or a value that is"
              + " too long. Name the inventory's manifest.json.");
    } catch (IOException other) {
      int line =
          other instanceof JsonProcessingException wrong && wrong.getLocation() != null
              ? wrong.getLocation().getLineNr()
              : 1;
      throw invalid(
          "Line " + line + ": The manifest is not valid JSON. Name the inventory's manifest.json.");
    }
  }

  private static InventoryFiles read(JsonParser json, int from) throws IOException {
    var root = new HashMap<String, String>();
    var window = new ArrayList<File>();
    int count = -1;
    if (json.nextToken() != JsonToken.START_OBJECT) {
      throw lacking("fileFormat");
    }
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      if (member(json, OF_REPORT, root).equals("files") && json.isExpectedStartArrayToken()) {
        count = files(json, from, window);
      }
      json.skipChildren();
    }
    if (json.nextToken() != null) {
      throw new JsonParseException(json, "text follows the object");
    }
    var format = text(root, "fileFormat");
    if (!format.equals("CSV")) {
      throw invalid("The inventory is in the format " + RowException.shown(format) + ", not CSV.");
    }
    var arn = text(root, "destinationBucket");
    if (!arn.startsWith(BUCKET_ARN)) {
      throw invalid("The inventory's destinationBucket must be the ARN of a bucket.");
    }
    if (count < 0) {
      throw invalid("The inventory's manifest.json lacks the list files.");
    }
    var fields = fields(text(root, "fileSchema"));
    return new InventoryFiles(arn.substring(BUCKET_ARN.length()), fields, count, from, window);
  }

  /** Reads the list to its end, and returns its length. */
  private static int files(JsonParser json, int from, List<File> window) throws IOException {
    int count = 0;
    for (; json.nextToken() != JsonToken.END_ARRAY; count++) {
      if (count == FILES_MAX) {
        throw invalid("The inventory has more than 100,000 files. Divide the job.");
      }
      var entry = new HashMap<String, String>();
      if (json.isExpectedStartObjectToken()) {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
          member(json, OF_FILE, entry);
          json.skipChildren();
        }
      }
      var md5 = Optional.ofNullable(entry.get("MD5checksum")).filter(hex -> !hex.isEmpty());
      var file = new File(text(entry, "key"), md5);
      if (count >= from && window.size() < WINDOW_FILES) {
        window.add(file);
      }
    }
    return count;
  }

  /**
   * Moves from a name to its value, and returns the name.
   *
   * @param texts gets the value if the name is wanted; an empty one unless it is a string
   */
  private static String member(JsonParser json, Set<String> wanted, Map<String, String> texts)
      throws IOException {
    var name = json.currentName();
    boolean isText = json.nextToken() == JsonToken.VALUE_STRING;
    if (wanted.contains(name) && texts.put(name, isText ? json.getText() : "") != null) {
      throw invalid(
          "Line %d: The manifest has %s twice."
              .formatted(json.currentLocation().getLineNr(), name));
    }
    return name;
  }

  private static List<Field> fields(String schema) {
    var fields = Stream.of(schema.split(",", -1)).map(name -> field(name.strip())).toList();
    if (!Field.nameOneObject(fields)) {
      throw invalid(
          "The inventory's fileSchema must have Bucket and Key once, and VersionId at most once.");
    }
    return fields;
  }

  /** A name in another case still counts: to ignore a version would select other objects. */
  private static Field field(String name) {
    return Stream.of(Field.values())
        .filter(field -> field.name().equalsIgnoreCase(name))
        .findAny()
        .orElse(Field.Ignore);
  }

  private static String text(Map<String, String> texts, String name) {
    var text = texts.getOrDefault(name, "");
    if (text.isEmpty()) {
      throw lacking(name);
    }
    return text;
  }

  private static JobException lacking(String name) {
    return invalid("The manifest lacks " + name + ". Name the inventory's manifest.json.");
  }
}
