package coffer.http.batch.request;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.RunningChecksum;
import coffer.store.job.Destination;
import coffer.store.job.Job;
import coffer.store.job.Manifest;
import coffer.store.job.Report;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The body of CreateJob.
 *
 * @param root as the schema has normalized it
 */
public record JobRequest(
    XmlElement root,
    JobOperation operation,
    Manifest manifest,
    Optional<Report> report,
    String roleArn,
    boolean confirmationRequired) {

  /** The most bytes of a body. */
  public static final int BYTES_MAX = 64 << 10;

  private static final Pattern ROLE =
      Pattern.compile("arn:aws:iam::[0-9]{12}:role/[\\x21-\\x7e]{1,600}");

  /** Reads a body; fails with an error that names the member at fault. */
  public static JobRequest read(byte[] body) {
    var request = new Members(JobSchema.createJob(body));
    var operation = JobOperation.of(request.list("Operation").getFirst().element());
    if (request.has("Manifest") == request.has("ManifestGenerator")) {
      throw Members.invalid("A job needs either a Manifest or a ManifestGenerator.");
    }
    var manifest =
        request.has("Manifest")
            ? ManifestParameters.stored(request.get("Manifest"))
            : ManifestParameters.generated(request.list("ManifestGenerator").getFirst(), operation);
    return new JobRequest(
        request.element(),
        operation,
        manifest,
        report(request.get("Report")),
        request.text("RoleArn", ROLE, "the ARN of an IAM role").orElseThrow(),
        request.isOn("ConfirmationRequired"));
  }

  private static Optional<Report> report(Members report) {
    if (!report.isOn("Enabled")) {
      return Optional.empty();
    }
    var destination =
        new Destination(
            report.bucket("Bucket"),
            report.account("ExpectedBucketOwner"),
            report.text("Prefix", 512).orElse(""),
            Map.of());
    boolean failedOnly = report.text("ReportScope").equals(Optional.of("FailedTasksOnly"));
    return Optional.of(new Report(destination, failedOnly));
  }

  /**
   * The job that the request creates. Its id follows from the account and the token, so that a
   * repeated request finds it on every node.
   */
  public Job job(String account, Instant now) {
    var request = new Members(root);
    int priority = Integer.parseInt(request.text("Priority").orElseThrow());
    if (priority < 0) {
      throw Members.invalid("Priority must not be negative.");
    }
    return new Job(
        account,
        id(account + "/" + request.text("ClientRequestToken", 64).orElseThrow()),
        request.list("Operation").getFirst().element().name(),
        request.text("Description", 256).orElse(""),
        now.toEpochMilli(),
        priority,
        root.child("Tags").map(JobRequest::tags).orElse(Map.of()),
        Job.State.NEW,
        Job.Progress.NONE);
  }

  private static String id(String name) {
    var bytes = name.getBytes(StandardCharsets.UTF_8);
    var digest = RunningChecksum.of(ChecksumAlgorithm.SHA256);
    digest.update(bytes, 0, bytes.length);
    return UUID.nameUUIDFromBytes(digest.finish()).toString();
  }

  /** Reads the element {@code Tags} of a job. */
  public static Map<String, String> tags(XmlElement tags) {
    if (tags.children().size() > TagSet.OF_BUCKET_MAX) {
      throw new S3Exception(S3Error.TooManyTagsException);
    }
    return TagSet.of(tags, TagSet.OF_BUCKET_MAX).tags();
  }

  /** The body as it is stored; equal for equal requests. */
  public byte[] bytes() {
    var xml = XmlWriter.plainDocument(root.name());
    root.children().forEach(xml::element);
    return xml.bytes();
  }
}
