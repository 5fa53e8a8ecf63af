package coffer.lab.command;

import coffer.lab.LocalLab;
import coffer.lab.cluster.ProductCommand;
import coffer.lab.cluster.Reason;
import coffer.lab.cluster.Topology;
import coffer.lab.control.LabRecord;
import coffer.lab.fault.FaultSyntax;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * The background process of a lab, which owns its nodes: {@code Supervisor FOLDER ZONES NODES PORT
 * DRIVES STRICT}.
 */
final class Supervisor {
  private static final String INSTALLATION = "coffer.installation";

  private final LocalLab lab;
  private final boolean strict;

  private Supervisor(LocalLab lab, boolean strict) {
    this.strict = strict;
    this.lab = lab;
  }

  public static void main(String[] arguments) {
    var folder = Path.of(arguments[0]);
    var topology =
        new Topology(
            Integer.parseInt(arguments[1]),
            Integer.parseInt(arguments[2]),
            Integer.parseInt(arguments[4]));
    boolean strict = Boolean.parseBoolean(arguments[5]);
    try {
      var settings =
          new LocalLab.Settings(
              topology,
              folder,
              ProductCommand.of(Path.of(System.getProperty(INSTALLATION, "")).toAbsolutePath()),
              Integer.parseInt(arguments[3]),
              System.nanoTime());
      var record = new LabRecord(folder.resolve("requests.jsonl"));
      var lab = LocalLab.start(settings, record.observers(), strict);
      Runtime.getRuntime().addShutdownHook(new Thread(lab::close, "lab-stop"));
      new ControlSocket(folder.resolve("control")).serve(new Supervisor(lab, strict)::answer);
    } catch (IOException | InterruptedException | RuntimeException failed) {
      System.out.println("lab: " + Reason.of(failed));
      System.exit(1);
    }
  }

  private String answer(String request) throws IOException {
    int space = request.indexOf(' ');
    var word = space < 0 ? request : request.substring(0, space);
    return switch (word) {
      case "status" -> (strict ? "strict mode\n" : "") + StatusText.of(lab);
      case "inject" -> {
        var injection = new FaultSyntax(lab.topology()).parse(request.substring(space + 1));
        yield lab.inject(injection).injection() + "\n";
      }
      case "access" ->
          "%d %d %s %s %s %d %b\n"
              .formatted(
                  lab.topology().zones(),
                  lab.topology().nodesPerZone(),
                  lab.endpoint(),
                  lab.credentials().accessKeyId(),
                  lab.credentials().secretAccessKey(),
                  lab.topology().drives(),
                  strict);
      case "end" -> {
        int number = Integer.parseInt(request.substring(space + 1));
        var active = lab.faults().stream().filter(fault -> fault.number() == number).findAny();
        lab.end(number);
        yield active.map(fault -> "ended: " + fault.injection()).orElse("it is already over")
            + "\n";
      }
      case "heal" -> {
        var ended = lab.faults();
        lab.heal();
        yield ended.stream()
            .map(fault -> "ended: " + fault.injection() + "\n")
            .collect(Collectors.joining("", "", "all nodes are ready\n"));
      }
      default -> throw new IOException("unknown request " + word);
    };
  }
}
