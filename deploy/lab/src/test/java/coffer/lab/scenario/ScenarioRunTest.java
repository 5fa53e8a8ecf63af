package coffer.lab.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.lab.Lab;
import coffer.lab.control.LabClient;
import coffer.lab.gateway.Gateway;
import coffer.lab.gateway.LocalPages;
import coffer.lab.gateway.Traffic;
import coffer.lab.report.Recorder;
import coffer.lab.report.Report.Verdict;
import coffer.lab.report.ReportPage;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScenarioRunTest {
  @Test
  void aClusterThatDoesNotHealBreaksTheRunAndLeavesAReport(@TempDir Path folder) throws Exception {
    try (var recorder = new Recorder(folder.resolve("requests.jsonl"))) {
      var report = ReportPage.json(recorder.report(List.of()));
      LocalPages pages =
          request ->
              Optional.of(
                  request.method().equals("DELETE")
                      ? new LocalPages.Response(500, "text/plain", "z1n1 is down")
                      : new LocalPages.Response(200, "application/json", report));
      try (var gateway = Gateway.start(List.of(), 0, new Traffic(1), recorder, pages)) {
        var run =
            new ScenarioRun(
                new Scenario("test", 1, List.of(), List.of()),
                new LabClient(gateway.endpoint()),
                "us-east-1",
                new PrintStream(OutputStream.nullOutputStream()));
        assertEquals(
            new Verdict("the cluster serves again", false, "z1n1 is down"),
            run.run(List.of("true"), new Lab.Credentials("id", "key")).expectations().getLast());
      }
    }
  }
}
