package coffer.lab.command;

import coffer.lab.Lab;
import coffer.lab.LocalLab;
import coffer.lab.cluster.ProductCommand;
import coffer.lab.cluster.Reason;
import coffer.lab.control.ClockText;
import coffer.lab.control.LabRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The background process of a lab, which owns its nodes: {@code Supervisor FOLDER PORT}, followed
 * by the words of a {@link LabShape}.
 */
final class Supervisor {
  private static final String INSTALLATION = "coffer.installation";

  private final LocalLab lab;
  private final LabShape shape;

  private Supervisor(LocalLab lab, LabShape shape) {
    this.lab = lab;
    this.shape = shape;
  }

  public static void main(String[] arguments) {
    try {
      var shape = LabShape.of(List.of(arguments).subList(2, arguments.length));
      start(Path.of(arguments[0]), Integer.parseInt(arguments[1]), shape);
    } catch (IOException | InterruptedException | RuntimeException failed) {
      System.out.println("lab: " + Reason.of(failed));
      System.exit(1);
    }
  }

  /** Starts a lab that answers commands, and ends with this process. */
  static Lab start(Path folder, int port, LabShape shape) throws IOException, InterruptedException {
    var product = ProductCommand.of(Path.of(System.getProperty(INSTALLATION, "")).toAbsolutePath());
    var settings =
        new LocalLab.Settings(shape.topology(), folder, product, port, System.nanoTime());
    var record = new LabRecord(folder.resolve("requests.jsonl"));
    var lab = LocalLab.start(settings, record.observers(), shape.setup());
    Runtime.getRuntime().addShutdownHook(new Thread(lab::close, "lab-stop"));
    new ControlSocket(folder.resolve("control")).serve(new Supervisor(lab, shape)::answer);
    return lab;
  }

  private String time() {
    return lab.now().truncatedTo(ChronoUnit.SECONDS) + "\n";
  }

  private String answer(String request) throws IOException {
    int space = request.indexOf(' ');
    var word = space < 0 ? request : request.substring(0, space);
    return switch (word) {
      case "status" -> (shape.setup().strict() ? "strict mode\n" : "") + StatusText.of(lab);
      case "inject" -> lab.inject(request.substring(space + 1)).injection() + "\n";
      case "access" ->
          String.join(
              "\n",
              lab.endpoint().toString(),
              lab.region(),
              lab.credentials().accessKeyId(),
              lab.credentials().secretAccessKey(),
              String.join("\n", shape.words()));
      case "reset" -> {
        lab.reset();
        yield "lab: reset\n";
      }
      case "clock" -> time();
      case "advance" -> {
        lab.advance(ClockText.parse(request.substring(space + 1)));
        yield time();
      }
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
