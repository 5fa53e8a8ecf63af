package coffer.rig;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option {@code --out} of commands that measure a cluster. */
final class MeasureFolder {
  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "folder for the cluster's data and logs (default: a new folder)")
  private Path folder =
      Path.of(System.getProperty("java.io.tmpdir"))
          .resolve("coffer-rig-measure-" + ProcessHandle.current().pid());

  /** Prints the folder and returns its absolute path. */
  Path print() {
    var absolute = folder.toAbsolutePath();
    System.out.println("rig: in " + absolute);
    return absolute;
  }
}
