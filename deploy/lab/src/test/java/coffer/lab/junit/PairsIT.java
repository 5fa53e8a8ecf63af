package coffer.lab.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.Lab;
import coffer.lab.control.LabClient;
import coffer.lab.fault.FaultSyntax;
import coffer.lab.report.Report.Verdict;
import coffer.lab.scenario.ScenarioFile;
import coffer.lab.scenario.ScenarioRun;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The lab must tell a correct program from one with a typical bug. Both programs of a pair in
 * {@code pairs.py} run under the same scenario: the correct one passes, and the other fails for its
 * bug alone.
 */
@CofferLab(zones = 1)
@Timeout(300)
final class PairsIT {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          counter | reset-before-answer 30% of PutObject | no write is applied twice, no request fails | as if its write had failed
          append | reset-before-answer 30% of PutObject | no write is applied twice, no request fails | appended the same bytes again
          commit | reset-before-answer next 1 of PutObject | no write is applied twice, no request fails | again as pairs/commit/buggy/2
          order | reset-before-answer next 1 of PutObject | no write is applied twice | stored the same bytes again
          lock | reset-before-answer next 1 of PutObject | no write is applied twice, no request fails | exit code 3
          uploader | slow-down next 2 of PutObject | writes go on within 1h | no write succeeded
          conflict | conflict next 1 | no request fails | 409 ConditionalRequestConflict, no retry
          copy | error-in-200 next 1 | no request fails | 200 InternalError, no retry
          download | reset-in-body next 1 of GetObject | no request fails | 200 ConnectionReset, no retry
          secret | kms-throttled next 1 | no request fails | 400 ThrottlingException, no retry
          """)
  void onlyTheBuggyProgramFails(
      String pair, String fault, String expectations, String found, Lab lab)
      throws IOException, InterruptedException {
    var scenario = "at 0s: " + fault + (", " + expectations).replace(", ", "\nexpect: ");
    assertEquals(List.of(), broken(lab, scenario + "\nexpect: no object lost", pair, "correct"));
    var broken = broken(lab, scenario, pair, "buggy");
    assertEquals(1, broken.size(), broken::toString);
    assertTrue(broken.getFirst().found().contains(found), broken::toString);
  }

  private static List<Verdict> broken(Lab lab, String text, String pair, String program)
      throws IOException, InterruptedException {
    var scenario =
        ScenarioFile.parse(pair, text, new FaultSyntax(lab.topology()), Optional.empty());
    var nowhere = new PrintStream(OutputStream.nullOutputStream());
    var report =
        new ScenarioRun(scenario, new LabClient(lab.endpoint()), lab.region(), nowhere)
            .run(List.of("python3", "src/test/python/pairs.py", pair, program), lab.credentials());
    return report.expectations().stream().filter(verdict -> !verdict.held()).toList();
  }
}
