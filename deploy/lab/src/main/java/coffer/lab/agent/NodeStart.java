package coffer.lab.agent;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Starts a node whose clock has the offset in a file. A node has no setting for that, so that this
 * class is its main class in place of its own.
 */
public final class NodeStart {
  /** The system property that names the file. */
  public static final String CLOCK = "coffer.clock.offset-file";

  private NodeStart() {}

  /**
   * @param arguments of {@code coffer}
   */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    var control = System.getProperty(NodeControl.FILE);
    if (control != null) {
      NodeControl.start(Path.of(control));
    }
    Class.forName("coffer.node.config.OffsetClock")
        .getMethod("follow", Path.class)
        .invoke(null, Path.of(System.getProperty(CLOCK)));

    Class.forName("coffer.node.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments);
  }
}
