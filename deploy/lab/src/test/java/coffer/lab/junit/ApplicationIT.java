package coffer.lab.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.Lab;
import coffer.lab.cluster.ClusterUnderTest.Credentials;
import coffer.lab.cluster.RootClient;
import coffer.lab.cluster.Topology;
import coffer.lab.control.CheckedObjects;
import coffer.lab.control.LabClient;
import coffer.lab.fault.FaultSyntax;
import coffer.lab.proxy.AwsHosts;
import coffer.lab.proxy.AwsProxy;
import coffer.lab.report.Report;
import coffer.lab.scenario.Scenario;
import coffer.lab.scenario.ScenarioFile;
import coffer.lab.scenario.ScenarioRun;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Applications in a lab: with an SDK's default retries, under a scenario, and in Python. */
@CofferLab
@Timeout(300)
final class ApplicationIT {
  private static final String BUCKET = "lab--zone1-az1--x-s3";
  private static final PrintStream NOWHERE = new PrintStream(OutputStream.nullOutputStream());

  @Test
  void retriesOfTheSdkHideSomeErrors(Lab lab) throws IOException, InterruptedException {
    var client = new LabClient(lab.endpoint());
    client.restart("SDK", 1);
    try (var s3 = s3(lab.endpoint(), lab)) {
      lab.inject("slow-down 30% of PutObject");
      for (int i = 0; i < 20; i++) {
        int number = i;
        s3.putObject(put -> put.bucket(BUCKET).key("sdk/" + number), RequestBody.fromString("x"));
      }
      lab.heal();
      lab.inject("internal-error 100% of GetObject");
      assertThrows(S3Exception.class, () -> s3.getObject(get -> get.bucket(BUCKET).key("sdk/1")));
    }
    var report = client.completeReport();
    assertEquals(1, report.totals().failed());
    assertTrue(report.totals().recovered() > 0, report::toString);
    assertTrue(report.failed().getFirst().attempts().size() > 1, report::toString);
    assertEquals(2, report.faults().size());
    assertEquals(List.of(), client.checkObjects().missing());
  }

  private static S3Client s3(URI endpoint, Lab lab) {
    var root = lab.credentials();
    return S3Client.builder()
        .endpointOverride(endpoint)
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(
                AwsBasicCredentials.create(root.accessKeyId(), root.secretAccessKey())))
        .build();
  }

  @Test
  void aScenarioJudgesACommand(Lab lab) throws IOException, InterruptedException {
    var scenario =
        """
        at 0s: slow-down 100% of GetObject
        expect: no request fails
        expect: no object lost
        """;
    var report = run(lab, scenario, "curl --silent --retry 1 $AWS_ENDPOINT_URL/b/k; exit 3");
    var broken = report.expectations().stream().filter(verdict -> !verdict.held()).toList();
    assertEquals(
        List.of("exit code 3", "1 of 1 requests failed: GetObject b/k (503 SlowDown, 2 attempts)"),
        broken.stream().map(Report.Verdict::found).toList());
    assertEquals(2, report.failed().getFirst().attempts().size());
    assertEquals(List.of(), lab.faults());
    var late = run(lab, "at 1h: zone-down zone1-az1", "true");
    assertTrue(late.expectations().getLast().found().startsWith("the command exited before"));
  }

  /** The fault would be over before the request, if its time counted from the command's start. */
  @Test
  void aScenarioCanStartAtTheFirstRequest(Lab lab) throws IOException, InterruptedException {
    var scenario = "start: first request\nat 0s: slow-down 100% for 2s";
    var report = run(lab, scenario, "sleep 3; curl --silent $AWS_ENDPOINT_URL/b/k | grep SlowDown");
    assertTrue(report.expectations().stream().allMatch(Report.Verdict::held), report::toString);
    var silent = run(lab, scenario, "true");
    assertTrue(silent.expectations().getLast().found().startsWith("the command exited before"));
  }

  /** The client is given the proxy as an option, so that it cannot reach any other host. */
  @Test
  void nodesServeTheNamesOfAwsAsHttpsThroughTheProxy(Lab lab)
      throws IOException, InterruptedException {
    var root = lab.credentials();
    try (var s3 = s3(lab.endpoint(), lab)) {
      s3.createBucket(create -> create.bucket("tls-only"));
      var policy =
          """
          {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
            "Resource": "arn:aws:s3:::tls-only/*",
            "Condition": {"Bool": {"aws:SecureTransport": "false"}}}]}
          """;
      s3.putBucketPolicy(put -> put.bucket("tls-only").policy(policy));
    }
    var puts =
        """
        put() {
          curl --silent --fail --aws-sigv4 aws:amz:us-east-1:s3 -X PUT -d x "$@" \\
            -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --user $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY
        }
        put --proxy "${HTTPS_PROXY:?}" --noproxy '' https://tls-only.s3.us-east-1.amazonaws.com/secure
        put -H 'X-Forwarded-Proto: https' "${COFFER_LAB_URL%/-/lab/}/tls-only/plain"
        """;
    var scenario = new Scenario("proxy", 1, List.of(), List.of());
    var hosts = new AwsHosts(lab.topology().zoneNames());
    try (var proxy = AwsProxy.start(lab.endpoint(), hosts, lab.region(), NOWHERE::println)) {
      var report =
          new ScenarioRun(scenario, new LabClient(lab.endpoint()), lab.region(), NOWHERE)
              .run(List.of("bash", "-c", puts), root, Optional.of(proxy));
      assertEquals(
          "exit code 22; 1 of 2 requests failed: PutObject tls-only/plain (403 AccessDenied, no"
              + " retry)",
          report.expectations().getFirst().found());
    }
    assertEquals(
        new CheckedObjects(1, 1, 0, List.of()), new LabClient(lab.endpoint()).checkObjects());
  }

  /** What the lab takes for the content of an object is what a node then hands out. */
  @Test
  void objectsOfTheSdkAreComparedByContent(Lab lab) throws IOException, InterruptedException {
    var client = new LabClient(lab.endpoint());
    client.restart("contents", 1);
    try (var s3 = s3(lab.endpoint(), lab)) {
      s3.putObject(
          put -> put.bucket(BUCKET).key("a b+ü"), RequestBody.fromString("x".repeat(300_000)));
      var upload =
          s3.createMultipartUpload(create -> create.bucket(BUCKET).key("parts")).uploadId();
      var parts = new ArrayList<CompletedPart>();
      for (var content : List.of("y".repeat(5 << 20), "end")) {
        int number = parts.size() + 1;
        var part =
            s3.uploadPart(
                put -> put.bucket(BUCKET).key("parts").uploadId(upload).partNumber(number),
                RequestBody.fromString(content));
        parts.add(CompletedPart.builder().partNumber(number).eTag(part.eTag()).build());
      }
      s3.completeMultipartUpload(
          end ->
              end.bucket(BUCKET)
                  .key("parts")
                  .uploadId(upload)
                  .multipartUpload(all -> all.parts(parts)));
    }
    client.completeReport();
    assertEquals(new CheckedObjects(2, 2, 0, List.of()), client.checkObjects());

    // The lab does not record its own requests.
    var root =
        new Credentials(lab.credentials().accessKeyId(), lab.credentials().secretAccessKey());
    new RootClient(List.of(lab.endpoint()), root).s3("PUT", "/" + BUCKET + "/parts", "other");
    assertEquals(
        List.of(BUCKET + "/parts differs from the last write"), client.checkObjects().missing());
  }

  @Test
  void aMisspeltBucketPassesNothing(Lab lab) throws IOException, InterruptedException {
    var scenario =
        """
        at 0s: slow-down 100% in photos
        expect: writes go on within 1h
        expect: no object lost
        """;
    var put =
        "curl --silent --output /dev/null --aws-sigv4 aws:amz:us-east-1:s3 -X PUT -d x"
            + " -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD'"
            + " --user $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY $AWS_ENDPOINT_URL/fotos/k";
    var report = run(lab, scenario, put);
    assertEquals(
        List.of(
            "slow-down 100% in photos meets a request", "writes go on within 1h", "no object lost"),
        report.expectations().stream()
            .filter(one -> !one.held())
            .map(Report.Verdict::expectation)
            .toList());
    assertEquals(Set.of("NoSuchBucket"), report.timeline().errors().keySet());
  }

  private static Report run(Lab lab, String text, String command)
      throws IOException, InterruptedException {
    var faults = new FaultSyntax(new Topology(3, 1));
    var scenario = ScenarioFile.parse("test", text, faults, Optional.empty());
    return new ScenarioRun(scenario, new LabClient(lab.endpoint()), lab.region(), NOWHERE)
        .run(List.of("bash", "-c", command), lab.credentials());
  }

  /** Runs {@code examples/test_orders.py} as its readers would. */
  @Test
  void pytestInjectsFaultsOverHttp(Lab lab) throws IOException, InterruptedException {
    // Whatever ran before, the same attempts are throttled.
    lab.seed(1);
    var folder = Path.of("examples").toFile();
    var root = lab.credentials();
    var pytest =
        new ProcessBuilder("python3", "-m", "pytest", "-q", "-p", "no:cacheprovider")
            .directory(folder)
            .redirectErrorStream(true);
    pytest.environment().put("AWS_ENDPOINT_URL", lab.endpoint().toString());
    pytest.environment().put("AWS_DEFAULT_REGION", "us-east-1");
    pytest.environment().put("AWS_ACCESS_KEY_ID", root.accessKeyId());
    pytest.environment().put("AWS_SECRET_ACCESS_KEY", root.secretAccessKey());
    pytest.environment().put("PYTHONDONTWRITEBYTECODE", "1");
    var process = pytest.start();
    var output = new String(process.getInputStream().readAllBytes());
    assertEquals(0, process.waitFor(), output);
  }
}
