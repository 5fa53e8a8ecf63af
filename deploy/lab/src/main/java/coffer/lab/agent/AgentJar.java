package coffer.lab.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;

/** The jar of the agent and of {@link NodeStart}: no more than a node needs of the lab. */
public final class AgentJar {
  private static final List<String> CLASSES =
      List.of(
          "NodeAgent",
          "NodeAgent$Transformer",
          "NodeHooks",
          "DriveHooks",
          "DriveHooks$Delay",
          "TargetHooks",
          "NodeAgent$1",
          "NodeHooks$Conditions",
          "ClockAdvances",
          "NodeControl",
          "NodeStart");

  private AgentJar() {}

  /** Writes the jar into a folder and returns its path. */
  public static Path write(Path folder) throws IOException {
    var jar = folder.resolve("node-agent.jar");
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", NodeAgent.class.getName());
    manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
    try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      for (var name : CLASSES) {
        try (var in = AgentJar.class.getResourceAsStream(name + ".class")) {
          if (in == null) {
            throw new IOException("the lab's installation is missing " + name);
          }
          out.putNextEntry(
              new ZipEntry(
                  AgentJar.class.getPackageName().replace('.', '/') + "/" + name + ".class"));
          in.transferTo(out);
          out.closeEntry();
        }
      }
    }
    return jar;
  }
}
