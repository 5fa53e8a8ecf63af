package coffer.lab.control;

import coffer.lab.Lab;
import coffer.lab.cluster.ClusterUnderTest.Credentials;
import coffer.lab.cluster.LabJson;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Reason;
import coffer.lab.cluster.RootClient;
import coffer.lab.fault.FaultForm;
import coffer.lab.fault.FaultForms;
import coffer.lab.fault.InjectedFault;
import coffer.lab.gateway.LocalPages;
import coffer.lab.report.LabFiles;
import coffer.lab.report.Recorder;
import coffer.lab.report.Report;
import coffer.lab.report.ReportPage;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The pages below {@code /-/lab/}: the live report, and one request each to list, inject and heal
 * faults. The files of the console's view of the lab are below {@code /-/console/}.
 */
final class LabPages implements LocalPages {
  private static final String TEXT = "text/plain";
  private static final String JSON_TYPE = "application/json";
  private static final String CONSOLE = "/-/console/";
  private static final String END_OF_ONE = "DELETE faults/";

  private final Lab lab;
  private final Recorder recorder;
  private final RequestHold hold;
  private final Supplier<List<InjectedFault>> history;

  /**
   * @param history all faults since the lab started
   */
  LabPages(Lab lab, Recorder recorder, RequestHold hold, Supplier<List<InjectedFault>> history) {
    this.lab = lab;
    this.recorder = recorder;
    this.hold = hold;
    this.history = history;
  }

  @Override
  public Optional<Response> answer(Request request) {
    if (request.path().startsWith(CONSOLE)) {
      return LabFiles.ofConsole(request.path().substring(CONSOLE.length()))
          .map(file -> new Response(200, file.type(), file.text()));
    }
    var page = request.path().substring("/-/lab/".length());
    try {
      return Optional.ofNullable(
          switch (request.method() + " " + page) {
            case "GET " -> new Response(200, "text/html", ReportPage.html(report(), true));
            case "GET report.html" ->
                new Response(200, "text/html", ReportPage.html(report(), false));
            case "GET report.json" -> new Response(200, JSON_TYPE, ReportPage.json(report()));
            case "POST report" -> restart(request);
            case "GET lab" -> json(description());
            case "GET faults" -> json(lab.faults().stream().map(LabPages::described).toList());
            case "POST faults" -> json(described(lab.inject(request.body())));
            case "DELETE faults" -> healed();
            case "POST reset" -> reset();
            case "GET clock" -> clock();
            case "POST clock" -> advanced(request);
            case "GET lost-answers" -> json(recorder.lostAnswers());
            case "POST objects" -> json(checkObjects());
            case "POST hold" -> done(hold::begin);
            case "GET hold" -> json(Map.of("reached", hold.reached()));
            case "DELETE hold" -> done(hold::end);
            case String line when line.startsWith(END_OF_ONE) ->
                ended(line.substring(END_OF_ONE.length()));
            default -> null;
          });
    } catch (IllegalArgumentException wrong) {
      return Optional.of(new Response(400, TEXT, wrong.getMessage() + "\n"));
    } catch (IOException failed) {
      return Optional.of(new Response(500, TEXT, Reason.of(failed) + "\n"));
    }
  }

  private Report report() throws IOException {
    recorder.flush();
    return recorder.report(history.get());
  }

  private CheckedObjects checkObjects() throws IOException {
    var root = lab.credentials();
    var credentials = new Credentials(root.accessKeyId(), root.secretAccessKey());
    return new ObjectCheck(new RootClient(List.of(lab.endpoint()), credentials, lab.region()))
        .check(recorder.written());
  }

  /** Begins the report and the random decisions anew. */
  private Response restart(Request request) {
    var parameters = parameters(request.query());
    var seed = parameters.get("seed");
    if (seed != null) {
      try {
        lab.seed(Long.parseLong(seed));
      } catch (NumberFormatException wrong) {
        throw new IllegalArgumentException("seed is not a number: " + seed, wrong);
      }
    }
    recorder.restart(parameters.getOrDefault("title", "Lab"));
    return new Response(200, TEXT, "");
  }

  private static Map<String, String> parameters(String query) {
    var parameters = new TreeMap<String, String>();
    for (var parameter : query.split("&")) {
      int equals = parameter.indexOf('=');
      if (equals > 0) {
        var value = parameter.substring(equals + 1);
        parameters.put(
            parameter.substring(0, equals), URLDecoder.decode(value, StandardCharsets.UTF_8));
      }
    }
    return parameters;
  }

  private static Response done(Runnable action) {
    action.run();
    return new Response(200, TEXT, "");
  }

  private Response ended(String number) throws IOException {
    if (!number.matches("\\d{1,9}")) {
      throw new IllegalArgumentException(number + " is not the number of a fault");
    }
    lab.end(Integer.parseInt(number));
    return new Response(200, TEXT, "");
  }

  private Response healed() throws IOException {
    hold.end();
    lab.heal();
    return new Response(200, TEXT, "");
  }

  private Response reset() throws IOException {
    lab.reset();
    return new Response(200, TEXT, "");
  }

  private Response advanced(Request request) throws IOException {
    var time = parameters(request.query()).get("advance");
    if (time == null) {
      throw new IllegalArgumentException("the time is missing, as in /-/lab/clock?advance=31d");
    }
    lab.advance(ClockText.parse(time));
    return clock();
  }

  private Response clock() {
    var real = Instant.now();
    var now = lab.now();
    return json(
        Map.of(
            "now",
            now.truncatedTo(ChronoUnit.MILLIS).toString(),
            "offsetSeconds",
            Duration.between(real, now).toSeconds()));
  }

  private Map<String, Object> description() {
    var zones = new TreeMap<String, String>();
    lab.zones().forEach(zone -> zones.put(zone.name(), zone.endpoint().toString()));
    return Map.of(
        "endpoint",
        lab.endpoint().toString(),
        "region",
        lab.region(),
        "zoneIds",
        lab.zones().stream().map(Lab.Zone::name).toList(),
        "zones",
        zones,
        "nodes",
        lab.topology().nodes().stream().map(NodeId::name).toList(),
        "forms",
        FaultForms.all().stream().map(LabPages::described).toList());
  }

  private static Map<String, String> described(FaultForm form) {
    return Map.of("name", form.word(), "parameters", form.parameters(), "summary", form.summary());
  }

  private static Map<String, Object> described(InjectedFault fault) {
    return Map.of(
        "number",
        fault.number(),
        "fault",
        fault.injection().toString(),
        "began",
        fault.began().toString());
  }

  private static Response json(Object value) {
    try {
      return new Response(200, JSON_TYPE, LabJson.MAPPER.writeValueAsString(value) + "\n");
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
