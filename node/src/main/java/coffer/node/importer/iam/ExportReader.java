package coffer.node.importer.iam;

import coffer.node.config.StartException;
import coffer.node.importer.iam.MinioExport.Group;
import coffer.node.importer.iam.MinioExport.Secret;
import coffer.node.importer.iam.MinioExport.ServiceAccount;
import coffer.node.importer.iam.MinioExport.User;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and validates a whole export. Its messages name entries and fields, but never values. */
final class ExportReader {
  /** All claims of a service account whose parent MinIO knows itself. */
  private static final Set<String> OWN_CLAIMS =
      Set.of("accessKey", "parent", "exp", "sa-policy", "sessionPolicy", "sessionPolicy-extracted");

  private final Path archive;
  private final ExportFiles files;
  private final Set<String> unknown = new TreeSet<>();

  private ExportReader(Path archive) {
    this.archive = archive;
    this.files = ExportFiles.read(archive);
  }

  static MinioExport read(Path archive) {
    return new ExportReader(archive).export();
  }

  private MinioExport export() {
    files.others().forEach(path -> unknown.add("file " + path));
    var export =
        new MinioExport(
            entries("policies.json", entry -> entry.json.toString()),
            entries("users.json", ExportReader::user),
            entries("groups.json", ExportReader::group),
            entries("svcaccts.json", ExportReader::serviceAccount),
            entries("user_mappings.json", ExportReader::mapping),
            entries("group_mappings.json", ExportReader::mapping),
            entries("stsuser_mappings.json", ExportReader::mapping),
            List.copyOf(unknown));
    for (var id : export.serviceAccounts().keySet()) {
      if (export.users().containsKey(id)) {
        throw ExportFiles.refused(archive, id + " is both a user and a service account");
      }
    }
    return export;
  }

  private <T> Map<String, T> entries(String file, Function<Entry, T> reader) {
    var entries = new TreeMap<String, T>();
    for (var one : files.objects().getOrDefault(file, MissingNode.getInstance()).properties()) {
      var entry = new Entry(file, one.getKey(), one.getValue());
      if (one.getKey().isEmpty() || !one.getValue().isObject()) {
        throw entry.wrong("has no name, or is not an object");
      }
      entries.put(one.getKey(), reader.apply(entry));
    }
    return entries;
  }

  private static User user(Entry entry) {
    entry.expect("secretKey status");
    return new User(new Secret(entry.text("secretKey")), entry.enabled());
  }

  private static Group group(Entry entry) {
    entry.expect("version status members updatedAt");
    return new Group(entry.enabled(), entry.texts("members"));
  }

  private static List<String> mapping(Entry entry) {
    entry.expect("version policy updatedAt");
    return Stream.of(entry.text("policy").split(",", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  private static ServiceAccount serviceAccount(Entry entry) {
    entry.expect(
        "parent accessKey secretKey groups claims sessionPolicy status name description"
            + " expiration");
    var claims = entry.json.path("claims");
    var description =
        Stream.of("name", "description")
            .map(field -> entry.json.path(field).asText("").replaceAll("\\p{Cc}", " "))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(": "));
    return new ServiceAccount(
        entry.text("parent"),
        new Secret(entry.text("secretKey")),
        entry.enabled(),
        entry.texts("groups"),
        !claims.properties().stream().allMatch(claim -> OWN_CLAIMS.contains(claim.getKey())),
        sessionPolicy(entry),
        expiration(entry),
        description);
  }

  /** MinIO takes a policy with neither version nor statements for none. */
  private static Optional<String> sessionPolicy(Entry entry) {
    var policy = entry.json.path("sessionPolicy");
    if (!entry.json.hasNonNull("sessionPolicy")) {
      return Optional.ofNullable(
          entry.json.path("claims").path("sessionPolicy-extracted").textValue());
    }
    if (!policy.isObject()) {
      throw entry.wrong("has a sessionPolicy that is not an object");
    }
    boolean blank = policy.path("Version").asText().isEmpty() && !policy.hasNonNull("Statement");
    return blank ? Optional.empty() : Optional.of(policy.toString());
  }

  /** For never, MinIO writes the start of 1970 or of the year 1. */
  private static Optional<Instant> expiration(Entry entry) {
    try {
      return entry.json.hasNonNull("expiration")
          ? Optional.of(Instant.parse(entry.text("expiration"))).filter(Instant.EPOCH::isBefore)
          : Optional.empty();
    } catch (DateTimeException malformed) {
      throw entry.wrong("has an expiration that is not a time");
    }
  }

  /** One member of a file's object. */
  private final class Entry {
    private final String file;
    private final String name;
    private final JsonNode json;

    Entry(String file, String name, JsonNode json) {
      this.file = ExportFiles.FOLDER + file;
      this.name = name;
      this.json = json;
    }

    void expect(String fields) {
      var known = List.of(fields.split(" "));
      json.properties().stream()
          .filter(field -> !known.contains(field.getKey()))
          .forEach(field -> unknown.add("field " + field.getKey() + " in " + file));
    }

    String text(String field) {
      if (!json.path(field).isTextual()) {
        throw wrong("lacks the text " + field);
      }
      return json.path(field).textValue();
    }

    List<String> texts(String field) {
      var texts = new ArrayList<String>();
      json.path(field).forEach(member -> texts.add(member.textValue()));
      if (json.hasNonNull(field) && (!json.path(field).isArray() || texts.contains(null))) {
        throw wrong("has " + field + " that are not a list of names");
      }
      return texts;
    }

    boolean enabled() {
      return switch (text("status")) {
        case "enabled", "on" -> true;
        case "disabled", "off" -> false;
        default -> throw wrong("has an unknown status");
      };
    }

    StartException wrong(String reason) {
      return ExportFiles.refused(archive, "the entry " + name + " of " + file + " " + reason);
    }
  }
}
