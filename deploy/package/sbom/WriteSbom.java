import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;

/**
 * {@code WriteSbom LIBRARIES FOLDER}: writes the CycloneDX bill of materials of an unpacked
 * archive. Maven's list of libraries lacks where each one is, what is bundled inside of them, and
 * the Java runtime. The same files always give the same bytes.
 */
@NullMarked
final class WriteSbom {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String RUNTIME = "node/runtime";
  private static final String ROCKSDB = RUNTIME + "/lib/librocksdbjni.so";
  private static final String ISAL = "node/isa-l/libisal.so";
  private static final String THEME = "manual/assets";
  private static final Pattern CLASSIFIER = Pattern.compile("[?&]classifier=([^&]+)");
  private static final Pattern NATIVE = Pattern.compile(".*\\.(so|dll|dylib|jnilib)");
  private static final Pattern POM = Pattern.compile("META-INF/maven/.*/pom\\.properties");

  private final Path folder;

  private WriteSbom(Path folder) {
    this.folder = folder;
  }

  static void main(String[] arguments) throws IOException {
    var sbom = (ObjectNode) JSON.readTree(Path.of(arguments[0]).toFile());
    new WriteSbom(Path.of(arguments[1])).write(sbom);
  }

  private void write(ObjectNode sbom) throws IOException {
    var components = sbom.withArrayProperty("components");
    for (var library : components) {
      locate((ObjectNode) library);
    }
    var others =
        Files.exists(folder.resolve(ISAL))
            ? List.of(isal(), theme(), runtime())
            : List.of(theme(), runtime());
    components.addAll(others);

    // Maven names the product after the module that packages it.
    var product = sbom.withObject("/metadata/component");
    var module = product.required("bom-ref");
    var purl = "pkg:generic/coffer@" + product.required("version").asText();
    product.put("bom-ref", purl).put("name", "coffer").put("purl", purl).remove("group");
    for (var dependency : sbom.required("dependencies")) {
      if (dependency.required("ref").equals(module)) {
        var root = ((ObjectNode) dependency).put("ref", purl);
        others.forEach(other -> root.withArrayProperty("dependsOn").add(other.required("bom-ref")));
      }
    }

    // Maven's serial number is the same for all builds of a snapshot.
    sbom.put("serialNumber", "urn:uuid:" + UUID.nameUUIDFromBytes(JSON.writeValueAsBytes(sbom)));
    JSON.writerWithDefaultPrettyPrinter()
        .writeValue(folder.resolve("sbom.cdx.json").toFile(), sbom);
  }

  private void locate(ObjectNode library) throws IOException {
    if (library.required("name").asText().equals("rocksdbjni")) {
      // Its jar is not shipped: deploy/bin/prepare links it into the runtime.
      library.remove("hashes");
      setLocation(library, RUNTIME + "/lib/modules");
      addShippedFile(library, ROCKSDB);
    } else {
      var jar = jarOf(library);
      setLocation(library, jar);
      setHash(library, Sha256.of(folder.resolve(jar)));
      addBundled(library, folder.resolve(jar));
    }
  }

  private String jarOf(JsonNode library) throws IOException {
    var classifier = CLASSIFIER.matcher(library.required("purl").asText());
    var name =
        "%s-%s%s.jar"
            .formatted(
                library.required("name").asText(),
                library.required("version").asText(),
                classifier.find() ? "-" + classifier.group(1) : "");
    var group = library.required("group").asText();
    return Stream.of("node/", "node/lab/", "node/lib/", "node/lib/" + group + ".")
        .map(prefix -> prefix + name)
        .filter(location -> Files.exists(folder.resolve(location)))
        .findFirst()
        .orElseThrow(() -> new IOException("Maven lists " + name + ", which is not in " + folder));
  }

  /** Native libraries and shaded dependencies, which Maven's dependency graph does not show. */
  private static void addBundled(ObjectNode library, Path file) throws IOException {
    try (var jar = new ZipFile(file.toFile())) {
      for (var entry : Collections.list(jar.entries())) {
        if (NATIVE.matcher(entry.getName()).matches()) {
          setHash(addPart(library, "file", entry.getName()), Sha256.of(jar.getInputStream(entry)));
        } else if (POM.matcher(entry.getName()).matches()) {
          addShaded(library, properties(jar.getInputStream(entry)));
        }
      }
    }
  }

  private static void addShaded(ObjectNode library, Properties pom) {
    var group = pom.getProperty("groupId");
    var name = pom.getProperty("artifactId");
    var version = pom.getProperty("version");
    if (!name.equals(library.required("name").asText())) {
      addPart(library, "library", name)
          .put("group", group)
          .put("version", version)
          .put("purl", "pkg:maven/%s/%s@%s".formatted(group, name, version));
    }
  }

  private ObjectNode isal() throws IOException {
    var file = folder.resolve(ISAL);
    var version = Files.readString(file.resolveSibling("version")).strip();
    var library = library("generic", "isa-l", version, "BSD-3-Clause");
    setLocation(library, ISAL);
    setHash(library, Sha256.of(file));
    return library;
  }

  /** The scripts and styles of the manual. */
  private ObjectNode theme() throws IOException {
    var version = Files.readString(folder.resolve(THEME + "/version")).strip();
    var library = library("pypi", "mkdocs-material", version, "MIT");
    setLocation(library, THEME);
    return library;
  }

  private static ObjectNode library(String registry, String name, String version, String license) {
    var library =
        JSON.createObjectNode()
            .put("type", "library")
            .put("bom-ref", name)
            .put("name", name)
            .put("version", version)
            .put("purl", "pkg:%s/%s@%s".formatted(registry, name, version));
    library.putArray("licenses").addObject().put("expression", license);
    return library;
  }

  private ObjectNode runtime() throws IOException {
    var release = properties(Files.newInputStream(folder.resolve(RUNTIME + "/jdk")));
    release.replaceAll((_, quoted) -> quoted.toString().replace("\"", ""));
    var version = release.getProperty("JAVA_VERSION");
    var runtime =
        JSON.createObjectNode()
            .put("type", "platform")
            .put("bom-ref", "java-runtime")
            .put("publisher", release.getProperty("IMPLEMENTOR", "unknown"))
            .put("name", "openjdk")
            .put("version", release.getProperty("JAVA_RUNTIME_VERSION", version))
            .put("description", "The Java runtime, with the modules that Coffer uses")
            .put("purl", "pkg:generic/openjdk@" + version)
            // Vulnerabilities of the JDK are published under this name.
            .put("cpe", "cpe:2.3:a:oracle:openjdk:" + version + ":*:*:*:*:*:*:*");
    addRuntimeLicense(runtime.putArray("licenses"));
    setLocation(runtime, RUNTIME);
    try (var files = Files.walk(folder.resolve(RUNTIME))) {
      for (var file : files.map(folder::relativize).map(Path::toString).sorted().toList()) {
        if ((file.endsWith(".so") || file.endsWith(".jar")) && !file.equals(ROCKSDB)) {
          addShippedFile(runtime, file);
        }
      }
    }
    return runtime;
  }

  /**
   * Builds under OpenJDK's own license have its assembly exception; a vendor's may have another.
   */
  private void addRuntimeLicense(ArrayNode licenses) {
    var legal = RUNTIME + "/legal/java.base";
    if (Files.exists(folder.resolve(legal + "/ASSEMBLY_EXCEPTION"))) {
      licenses.addObject().put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
    } else {
      licenses.addObject().putObject("license").put("name", "See " + legal);
    }
  }

  private void addShippedFile(ObjectNode owner, String location) throws IOException {
    var file = addPart(owner, "file", location);
    setLocation(file, location);
    setHash(file, Sha256.of(folder.resolve(location)));
  }

  private static ObjectNode addPart(ObjectNode owner, String type, String name) {
    return owner.withArrayProperty("components").addObject().put("type", type).put("name", name);
  }

  private static void setLocation(ObjectNode component, String location) {
    component.putObject("evidence").putArray("occurrences").addObject().put("location", location);
  }

  private static void setHash(ObjectNode component, String sha256) {
    component.putArray("hashes").addObject().put("alg", Sha256.ALGORITHM).put("content", sha256);
  }

  private static Properties properties(InputStream bytes) throws IOException {
    try (bytes) {
      var properties = new Properties();
      properties.load(bytes);
      return properties;
    }
  }
}
