package coffer.lab.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.Topology;
import coffer.lab.control.CheckedObjects;
import coffer.lab.fault.FaultSyntax;
import coffer.lab.fault.InjectedFault;
import coffer.lab.gateway.Change;
import coffer.lab.gateway.CustomerKey;
import coffer.lab.gateway.Execution;
import coffer.lab.gateway.RequestRecord;
import coffer.lab.gateway.S3Call;
import coffer.lab.report.Recorder;
import coffer.lab.report.Report;
import coffer.lab.report.Report.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs that must not pass, from their requests to the verdicts. */
final class VerdictsTest {
  private static final String NO_FAILURE = "no request fails";
  private static final String FAST = "p99 below 800 ms";
  private static final String WRITES = "writes go on within 1h";
  private static final String NO_LOSS = "no object lost";
  private static final String NOT_TWICE = "no write is applied twice";
  private static final String ZONE_DOWN = "zone-down zone1-az1";

  private final List<InjectedFault> faults = new ArrayList<>();
  private Recorder recorder;
  private Instant begin;
  private CheckedObjects objects = CheckedObjects.NONE;
  private String bucket = "photos";
  private int requests;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    recorder = new Recorder(folder.resolve("requests.jsonl"));
    // The timeline ends at the present, so it has the requests of second 0 only.
    begin = Instant.now().minusSeconds(1);
  }

  @AfterEach
  void stop() throws IOException {
    recorder.close();
  }

  @Test
  void aRunThatMeetsItsFaultsPasses() {
    inject("slow-down 50% in photos");
    request(15, "GetObject", 404, "NoSuchKey", "slow-down 50% in photos");
    request(15, "PutObject", 200, "");
    request(16, "PutObject", 412, "PreconditionFailed");
    objects = new CheckedObjects(3, 2, 1, List.of());
    assertEquals(List.of(), verdicts().onFaults());
    Expectation.FORMS.stream()
        .filter(form -> !form.contains("GetObject") && !form.equals(NOT_TWICE))
        .forEach(form -> assertTrue(on(form).held(), form));
    assertEquals(
        "3 read, 2 compared by content, 1 by ETag; 1 more were not tracked", on(NO_LOSS).found());
  }

  @Test
  void writesThatKeptTheirAnswersShowNothingAboutDoubledWrites() {
    inject(ZONE_DOWN);
    request(15, "PutObject", 200, "");
    assertBroken(NOT_TWICE, "not tested: no write lost its answer; inject reset-before-answer");
  }

  @Test
  void aFaultForTheNextRequestsMustMeetOne() {
    inject("kms-throttled next 1");
    request(15, "PutObject", 200, "");
    assertEquals(
        "it affected none of the matching requests (1); it needs a call of KMS",
        verdicts().onFaults().getFirst().found());
  }

  @Test
  void withoutRequestsEverythingIsBroken() {
    inject(ZONE_DOWN);
    Expectation.FORMS.forEach(form -> assertFalse(on(form).held(), form));
    assertEquals("no request reached the lab", verdicts().onFaults().getFirst().found());
    assertTrue(verdicts().onSilence(false).orElseThrow().found().endsWith("add --proxy"));
    request(15, "GetObject", 200, "");
    assertEquals(Optional.empty(), verdicts().onSilence(false));
  }

  @Test
  void writesToAMissingBucketAreFailures() {
    inject(ZONE_DOWN);
    for (int i = 0; i < 67; i++) {
      request(0, "PutObject", 404, "NoSuchBucket");
    }
    var found = on(NO_FAILURE).found();
    assertTrue(
        found.startsWith("67 of 67 requests failed: PutObject photos/k1 (404 NoSuchB"), found);
    assertTrue(found.endsWith("photos/k5 (404 NoSuchBucket, no retry), and 62 more"), found);
    assertBroken(WRITES, "no write succeeded");
    assertBroken(FAST, "no such request succeeded");
    assertBroken(NO_LOSS, "not tested: the application left no object that it wrote or read");
    var timeline = report().timeline();
    assertEquals(0, Arrays.stream(timeline.succeeded()).sum());
    assertEquals(Set.of("NoSuchBucket"), timeline.errors().keySet());
    assertEquals(List.of(), timeline.answers());
  }

  @ParameterizedTest
  @CsvSource({
    "GetObject, 404, NoSuchKey, false",
    "HeadBucket, 404, 404, false",
    "GetBucketLocation, 404, NoSuchBucket, false",
    "CreateBucket, 409, BucketAlreadyOwnedByYou, false",
    "PutObject, 412, PreconditionFailed, false",
    "PutObject, 409, ConditionalRequestConflict, false",
    "GetObject, 404, NoSuchBucket, true",
    "CreateSession, 404, NoSuchBucket, true",
    "UploadPart, 404, NoSuchUpload, true",
    "CopyObject, 404, NoSuchKey, true",
    "PutObject, 405, MethodNotAllowed, true",
    "CompleteMultipartUpload, 200, InternalError, true",
    "CompleteMultipartUpload, 200, ClientClosed, true"
  })
  void noErrorIsASuccess(String operation, int status, String error, boolean failure) {
    inject(ZONE_DOWN);
    request(0, operation, status, error);
    var named =
        "1 of 1 requests failed: %s photos/k1 (%d %s, no retry)"
            .formatted(operation, status, error);
    assertBroken(NO_FAILURE, failure ? named : "not tested: no request succeeded");
    assertFalse(on(WRITES).held());
    assertFalse(on(FAST).held());
    assertEquals(0, Arrays.stream(report().timeline().succeeded()).sum());
    assertEquals(failure ? List.of() : List.of(error), report().timeline().answers());
  }

  @ParameterizedTest
  @CsvSource({"PutObject", "CreateMultipartUpload"})
  void writesThatNeverResumeDoNotGoOn(String operation) {
    inject(ZONE_DOWN);
    request(11, "PutObject", 200, "");
    request(12, operation, 503, "ServiceUnavailable");
    assertBroken(WRITES, "the last writes failed, and none succeeded after them");
  }

  @Test
  void aLongPauseAndSlowRequestsAreBroken() {
    inject(ZONE_DOWN);
    request(11, "PutObject", 503, "ServiceUnavailable");
    request(15, "PutObject", 200, "");
    assertBroken("writes go on within 3 s", "longest pause 4.0 s");
    assertBroken("p50 below 5 ms", "10 ms");
  }

  @Test
  void failedRequestsAreNotFast() {
    inject(ZONE_DOWN);
    request(15, "GetObject", 200, "");
    request(15, "GetObject", 0, RequestRecord.NO_ANSWER);
    var found = "1 of 2 requests failed: GetObject photos/k2 (NoAnswer, no retry)";
    assertBroken(FAST, found);
    assertEquals("exit code 3; " + found, verdicts().onCommand(3, List.of()).found());
    request(15, "PutObject", 503, "SlowDown");
    assertBroken("p90 of GetObject below 1s", found);
  }

  @Test
  void aSessionWithoutABucketGetsTheRemedy() {
    bucket = "";
    requestOf("", 15, "CreateSession", 400, "InvalidArgument");
    assertTrue(on(NO_FAILURE).found().endsWith("add --proxy and set no endpoint"));
  }

  /** Each request has an invocation of its own, as when the application repeats it. */
  @Test
  void aConflictIsAFailureUntilTheApplicationRepeatsTheWrite() {
    var fault = "conflict 50%";
    inject(fault);
    for (int i = 0; i < 2; i++) {
      requestOf("lock", 15, "PutObject", 409, "ConditionalRequestConflict", fault);
    }
    requestOf("lock", 15, "GetObject", 200, "");
    requestOf("other", 15, "PutObject", 200, "");
    assertBroken(
        NO_FAILURE,
        "1 of 4 requests failed: PutObject photos/lock (409 ConditionalRequestConflict, 2"
            + " attempts)");
    requestOf("lock", 16, "PutObject", 200, "");
    assertTrue(on(NO_FAILURE).held());
    assertEquals(3, report().recovered().getFirst().attempts().size());
  }

  /** The application goes on as if it had the lock, and releases it at the end. */
  @Test
  void aDeletionDoesNotMakeUpForAWriteThatMetAConflict() {
    var fault = "conflict 50%";
    inject(fault);
    requestOf("other", 15, "DeleteObject", 409, "ConditionalRequestConflict", fault);
    requestOf("other", 15, "DeleteObject", 204, "");
    assertTrue(on(NO_FAILURE).held());
    requestOf("lock", 15, "PutObject", 409, "ConditionalRequestConflict", fault);
    requestOf("lock", 16, "DeleteObject", 204, "");
    assertBroken(
        NO_FAILURE,
        "1 of 4 requests failed: PutObject photos/lock (409 ConditionalRequestConflict, no retry)");
  }

  @Test
  void requestsBeforeAndAfterAllFaultsShowNothing() {
    inject(ZONE_DOWN);
    request(5, "PutObject", 200, "");
    request(25, "PutObject", 200, "");
    assertBroken(NO_FAILURE, "not tested: no request arrived while a fault was active");
    assertBroken(FAST, "not tested: no request arrived while a fault was active");
    request(15, "GetObject", 200, "");
    assertTrue(on(NO_FAILURE).held());
    assertBroken(WRITES, "not tested: no write arrived while a fault was active");
  }

  @Test
  void anApplicationThatCleansUpHasLostNothing() {
    inject(ZONE_DOWN);
    request(15, "PutObject", 200, "");
    request(16, "DeleteObject", 204, "");
    assertEquals(new Verdict(NO_LOSS, true, "0 read, 0 compared by content"), on(NO_LOSS));
  }

  @Test
  void damageMeetsTheRequestsThatFollowIt() {
    inject("disk-damaged z1n1");
    request(25, "GetObject", 200, "");
    assertTrue(on(NO_FAILURE).held());
  }

  @Test
  void aRequestWithoutAnAnswerHasNotSucceeded() {
    inject(ZONE_DOWN);
    request(15, "GetObject", 200, "");
    recorder.begun();
    assertBroken(NO_FAILURE, "not tested: requests still in progress: 1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "slow-down 100% in fotos | 15 | its filter matched no request; 1 arrived, such as"
            + " PutObject in photos/k1 at zone1-az1",
        "slow-down 100% of GetObject | 15 | its filter matched no request",
        "slow-down 100% in photos/other | 15 | its filter matched no request",
        "client-cut-off zone2-az1 | 15 | its filter matched no request",
        "slow-down 100% | 25 | it matched no request, because none arrived while it was active",
        "conflict 100% | 15 | it affected none of the matching requests (1); it needs one of Put",
        "slow-down 1% | 15 | it affected none of the matching requests (1)"
      })
  void aFaultThatTouchesNoRequestBreaksTheRun(String fault, int second, String reason) {
    inject(fault);
    request(second, "PutObject", 200, "");
    var verdict = verdicts().onFaults().getFirst();
    assertFalse(verdict.held());
    assertEquals(fault + " meets a request", verdict.expectation());
    assertTrue(verdict.found().startsWith(reason), verdict::found);
  }

  @Test
  void aLostObjectIsNamedWithoutHarmToTheTerminal() {
    objects = new CheckedObjects(2, 2, 0, List.of("b/two\nlines\033[2J answers 500"));
    var text = ConsoleReport.verdicts(report().with(List.of(on(NO_LOSS))));
    var line = text.lines().toList().getLast();
    assertEquals(
        "  FAILED  no object lost: 1 lost, including b/two\\u000alines\\u001b[2J answers 500",
        line);
  }

  /** The fault lasts from second 10 to second 20. */
  private void inject(String text) {
    var injection = new FaultSyntax(new Topology(3, 1)).parse(text);
    var ended = Optional.of(begin.plusSeconds(20));
    faults.add(new InjectedFault(faults.size() + 1, injection, begin.plusSeconds(10), ended));
    recorder.changed(faults.getLast());
  }

  private void request(int second, String operation, int status, String error, String... touched) {
    requestOf("k" + (requests + 1), second, operation, status, error, touched);
  }

  private void requestOf(
      String key, int second, String operation, int status, String error, String... touched) {
    recorder.begun();
    var call = new S3Call(operation, bucket, key);
    recorder.completed(
        new RequestRecord(
            begin.plusSeconds(second),
            Duration.ofMillis(10),
            "zone1-az1",
            call,
            "invocation " + ++requests,
            1,
            1,
            status,
            error,
            "",
            0,
            0,
            List.of(touched),
            "application",
            Change.of(call),
            CustomerKey.NONE),
        Execution.NONE);
  }

  private Report report() {
    return recorder.report(faults);
  }

  private Verdicts verdicts() {
    return new Verdicts(report(), objects, recorder.lostAnswers());
  }

  private Verdict on(String expectation) {
    return verdicts().on(Expectation.parse(expectation));
  }

  private void assertBroken(String expectation, String found) {
    assertEquals(new Verdict(Expectation.parse(expectation).text(), false, found), on(expectation));
  }
}
