package coffer.lab.command;

import java.io.IOException;
import java.util.Collections;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import picocli.CommandLine.IVersionProvider;

/** The version of the lab, which is that of the node's jar on its class path. */
final class Version implements IVersionProvider {
  @Override
  public String[] getVersion() throws IOException {
    for (var file : Collections.list(ClassLoader.getSystemResources(JarFile.MANIFEST_NAME))) {
      try (var bytes = file.openStream()) {
        var build = new Manifest(bytes).getMainAttributes();
        if (build.getValue("Commit") != null) {
          return new String[] {
            "coffer " + build.getValue(Attributes.Name.IMPLEMENTATION_VERSION),
            "commit " + build.getValue("Commit")
          };
        }
      }
    }
    return new String[] {"coffer unknown"};
  }
}
