package coffer.node.lab;

import coffer.node.Main;
import coffer.node.cli.ServeCommand;
import coffer.node.config.NodeOptions;
import coffer.node.runtime.clock.Uptime;
import coffer.node.start.Clocks;
import coffer.node.start.Platform;
import coffer.node.start.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * The main class of the nodes that the lab and the rig start. It takes the command line of {@code
 * coffer serve}, and two system properties.
 */
public final class LabNode {
  /** Names the file with the offset of this node's clock. */
  private static final String CLOCK_FILE = "coffer.clock.offset-file";

  /** Names the file to which the {@link LabControl} writes its port. The rig does not set it. */
  private static final String CONTROL_FILE = "coffer.lab.control-file";

  private LabNode() {}

  public static void main(String[] arguments) throws IOException {
    if (arguments.length == 0 || !arguments[0].equals("serve")) {
      throw new IllegalArgumentException("a node of the lab runs only the command serve");
    }
    var platform = platform();
    var words = List.of(arguments).subList(1, arguments.length);
    Main.execute(
        () ->
            new ServeCommand(
                NodeOptions.parsePlain(words)
                    .orElseGet(() -> NodeOptions.parse(words.toArray(String[]::new))),
                platform));
  }

  private static Platform platform() throws IOException {
    var wall = new OffsetClock(Path.of(System.getProperty(CLOCK_FILE)), Clock.systemUTC());
    var controlFile = System.getProperty(CONTROL_FILE);
    if (controlFile == null) {
      return Platform.ofMachine(wall);
    }
    var file = Path.of(controlFile);
    var time = new LabTime(file.resolveSibling("advances"));
    var faults = new NodeFaults(file.resolveSibling(file.getFileName() + ".conditions"));
    var steps = new LabSteps(time, faults);
    LabControl.start(file, steps);
    // From here on, the lab announces each change of the two files.
    time.follow();
    faults.follow();
    var clocks = new Clocks(wall, Uptime.ofMachine(), time, time::ofRetention);
    return new Platform(clocks, Ports.SOCKETS, faults, faults, faults, steps::started);
  }
}
