package coffer.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.node.index.record.Extent;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.simulation.standin.ClientPort;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A job of S3 Batch Operations on all versions of {@link VersionClient}'s bucket. */
public final class BatchJob {
  private static final Duration JOB_MAX = Duration.ofMinutes(10);
  private static final String IAM = "Version=2010-05-08&RoleName=batch&Action=";
  private static final String TRUST =
      """
      {"Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole",
        "Principal": {"Service": "batchoperations.s3.amazonaws.com"}}]}\
      """;
  private static final String PERMISSIONS =
      """
      {"Statement": [{"Effect": "Allow", "Resource": "*", "Action": ["s3:*", "kms:*"]}]}\
      """;

  private final SimulatedCluster cluster;
  private final Operation operation;
  private final Map<String, State> before;
  private final String id;

  /** What the job does to each version. */
  public enum Operation {
    TAG(
        "<S3PutObjectTagging><TagSet><member><Key>job</Key><Value>done</Value></member></TagSet>"
            + "</S3PutObjectTagging>"),
    REENCRYPT("<LambdaInvoke><FunctionArn>coffer-reencrypt</FunctionArn></LambdaInvoke>");

    private final String xml;

    Operation(String xml) {
      this.xml = xml;
    }
  }

  private record State(boolean tagged, List<String> wrappedKeys) {}

  /** Creates the job, however many attempts that takes. Blocks. */
  public BatchJob(SimulatedCluster cluster, Operation operation, long token) {
    this.cluster = cluster;
    this.operation = operation;
    before = ask(BatchJob::states);
    ask(BatchJob::createRole);
    var request =
        """
        <CreateJobRequest><Operation>%s</Operation>
        <Report><Enabled>true</Enabled><Bucket>arn:aws:s3:::%s</Bucket>
        <ReportScope>AllTasks</ReportScope></Report>
        <ManifestGenerator><S3JobManifestGenerator><SourceBucket>arn:aws:s3:::%s</SourceBucket>
        <EnableManifestOutput>false</EnableManifestOutput></S3JobManifestGenerator>
        </ManifestGenerator><ClientRequestToken>%d</ClientRequestToken><Priority>1</Priority>
        <RoleArn>arn:aws:iam::%s:role/batch</RoleArn></CreateJobRequest>
        """
            .formatted(operation.xml, Clients.BUCKET, VersionClient.BUCKET, token, Key.ACCOUNT);
    var created = ask(SignedCall.control("POST", "jobs", request));
    id = text(XmlElement.parse(created.getBytes(UTF_8), "CreateJobResult"), "JobId");
  }

  private static String createRole(SimulatedProcess node) throws IOException {
    try {
      var trust = URLEncoder.encode(TRUST, UTF_8);
      SignedCall.form("iam", IAM + "CreateRole&AssumeRolePolicyDocument=" + trust).serve(node);
    } catch (IOException refused) {
      if (!refused.toString().contains("EntityAlreadyExists")) {
        throw refused;
      }
    }
    var policy = "PolicyName=all&PolicyDocument=" + URLEncoder.encode(PERMISSIONS, UTF_8);
    return SignedCall.form("iam", IAM + "PutRolePolicy&" + policy).serve(node);
  }

  private <T> T ask(ClientPort.Request<T> request) {
    return Time.retry("the calls about a job succeed", JOB_MAX, () -> cluster.any().ask(request));
  }

  /** Waits for the job's end, and compares its report with the versions. */
  public void requireDone() {
    Time.require(
        "a job ends",
        JOB_MAX,
        () -> {
          var status = text(cluster.any().ask(this::describe), "Status");
          return status.matches("Complete|Failed|Cancelled") ? List.of() : List.of(status);
        });
    var report = ask(this::report);
    var changed = new HashMap<String, Boolean>();
    ask(BatchJob::states)
        .forEach(
            (versionId, now) -> {
              var earlier = before.get(versionId);
              if (earlier != null) {
                changed.put(
                    versionId,
                    switch (operation) {
                      case TAG -> now.tagged();
                      case REENCRYPT -> !now.wrappedKeys().equals(earlier.wrappedKeys());
                    });
              }
            });
    Violation.unlessEmpty("a job does what it reports", report.contradictions(changed));
  }

  private XmlElement describe(SimulatedProcess node) throws IOException {
    var xml = SignedCall.control("GET", "jobs/" + id, "").serve(node);
    return XmlElement.parse(xml.getBytes(UTF_8), "DescribeJobResult").child("Job").orElseThrow();
  }

  private JobReport report(SimulatedProcess node) throws IOException {
    var job = describe(node);
    var bucket = Key.findBucket(node, Clients.BUCKET);
    var rows = new ArrayList<JobReport.Row>();
    var manifest = new Key(bucket, "job-" + id + "/manifest.json").download(node, () -> {});
    if (manifest.isPresent()) {
      for (var file : new ObjectMapper().readTree(manifest.get()).path("Results")) {
        var bytes = new Key(bucket, file.path("Key").asText()).download(node, () -> {});
        new String(bytes.orElseThrow(), UTF_8).lines().map(BatchJob::row).forEach(rows::add);
      }
    }
    var counts = job.child("ProgressSummary").orElseThrow();
    return new JobReport(
        text(job, "Status") + causes(job),
        Long.parseLong(text(counts, "TotalNumberOfTasks")),
        Long.parseLong(text(counts, "NumberOfTasksSucceeded")),
        Long.parseLong(text(counts, "NumberOfTasksFailed")),
        rows);
  }

  private static String causes(XmlElement job) {
    return job.child("FailureReasons")
        .flatMap(reasons -> reasons.child("member"))
        .map(first -> ": " + text(first, "FailureReason"))
        .orElse("");
  }

  private static JobReport.Row row(String line) {
    var columns = line.split(",", -1);
    return new JobReport.Row(URLDecoder.decode(columns[2], UTF_8), columns[3].equals("succeeded"));
  }

  private static String text(XmlElement parent, String name) {
    return parent.childText(name).orElseThrow();
  }

  /** The state of each version that is no delete marker, by its id. */
  private static Map<String, State> states(SimulatedProcess node) {
    var bucket = Key.findBucket(node, VersionClient.BUCKET);
    var states = new HashMap<String, State>();
    for (var version : Key.listVersions(node, bucket)) {
      if (version.object().isPresent()) {
        var versionId = Optional.of(version.versionId());
        var row = new Key(bucket, version.key(), versionId).row(node);
        row.ifPresent(
            found ->
                states.put(
                    version.versionId(),
                    new State(
                        !TagSet.of(found.info()).equals(TagSet.NONE),
                        found.extents().stream()
                            .map(Extent::wrappedKey)
                            .map(HexFormat.of()::formatHex)
                            .toList())));
      }
    }
    return states;
  }

  @Override
  public String toString() {
    return operation + " " + id;
  }
}
