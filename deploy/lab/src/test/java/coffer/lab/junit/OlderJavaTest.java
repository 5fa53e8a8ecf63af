package coffer.lab.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class OlderJavaTest {
  @Test
  void allThatTheExtensionNamesLoadsOnJava17() throws IOException {
    var versions = new TreeMap<String, Integer>();
    collect("coffer/lab/junit/CofferLab", versions);
    collect("coffer/lab/junit/LabExtension", versions);
    assertTrue(versions.containsKey("coffer/lab/fault/FaultSyntax"), versions.toString());
    versions.values().removeIf(version -> version == ClassFile.JAVA_17_VERSION);
    assertEquals(Map.of(), versions);
  }

  private static void collect(String name, Map<String, Integer> versions) throws IOException {
    if (name.startsWith("coffer/") && !versions.containsKey(name)) {
      var type = ClassFile.of().parse(Path.of("target/classes", name + ".class"));
      versions.put(name, type.majorVersion());
      for (var entry : type.constantPool()) {
        if (entry instanceof ClassEntry named) {
          collect(named.asInternalName(), versions);
        }
      }
    }
  }
}
