package coffer.http.batch;

import coffer.http.batch.RoleRequests.Request;
import coffer.http.batch.request.JobOperation;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.header.CopySourceHeader;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.StorageClasses;
import coffer.http.wire.S3Response;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.ChecksumMath;
import coffer.store.checksum.RunningChecksum;
import coffer.store.job.Task;
import coffer.store.text.PercentCoding;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** The requests of one attempt at a task. Blocks, and fails with {@link S3Exception}. */
record TaskRequests(RoleRequests requests, Task task) {
  /** AWS's message in the report. */
  private static final String SUCCESSFUL = "Successful";

  /** Carries the operation out; returns the message for the report. */
  String run(JobOperation operation) {
    return switch (operation) {
      case JobOperation.Copy copy -> sent(copy(copy));
      case JobOperation.Change change -> sent(change(change));
      case JobOperation.ComputeChecksum checksum -> checksum(checksum);
      case JobOperation.Reencrypt(var keyArn) -> {
        requests.reencrypt(task, keyArn);
        yield SUCCESSFUL;
      }
    };
  }

  private String sent(Request request) {
    requests.send(request);
    return SUCCESSFUL;
  }

  private Request change(JobOperation.Change change) {
    var request =
        Request.of(change.method(), task).asking(change.subresource(), "").with(change.headers());
    return change.body().length == 0 ? request : request.sending(change.body());
  }

  private Request copy(JobOperation.Copy copy) {
    var headers = new HashMap<>(copy.headers());
    headers.put(
        CopySourceHeader.NAME,
        PercentCoding.encode(task.bucket() + "/" + task.key(), true)
            + task.versionId().map(id -> "?versionId=" + id).orElse(""));
    if (copy.bucket().equals(task.bucket())
        && copy.prefix().isEmpty()
        && BucketNames.kindOf(copy.bucket()) == BucketKind.GENERAL_PURPOSE) {
      // A copy onto itself must ask for a change, also when it is repeated after a crash.
      headers.putIfAbsent(StorageClasses.HEADER, "STANDARD");
    }
    var key = ObjectKeys.check(copy.prefix() + task.key());
    return Request.of("PUT", copy.bucket(), key).with(headers);
  }

  /** An object, and its checksum in base64. */
  private record Summed(S3Response object, String value) {}

  private String checksum(JobOperation.ComputeChecksum asked) {
    var summed =
        asked.type() == Checksum.Type.FULL_OBJECT
            ? sum(Request.of("GET", task), asked.algorithm())
            : composite(asked.algorithm());
    var raw = summed.value().replaceFirst("-[0-9]+$", "");
    return JsonNodeFactory.instance
        .objectNode()
        .put("checksum_base64", summed.value())
        .put(
            "checksum_hex",
            HexFormat.of().withUpperCase().formatHex(Base64.getDecoder().decode(raw))
                + summed.value().substring(raw.length()))
        .put("etag", EntityTags.bare(etag(summed.object())))
        .put("checksumAlgorithm", asked.algorithm().name())
        .put("checksumType", asked.type().name())
        .toString();
  }

  private Summed sum(Request read, ChecksumAlgorithm algorithm) {
    var running = RunningChecksum.of(algorithm);
    var response =
        requests.send(read, piece -> running.update(piece.toArrayUnsafe(), 0, piece.size()));
    return new Summed(response, running.finishBase64());
  }

  private Summed composite(ChecksumAlgorithm algorithm) {
    var head = requests.send(Request.of("HEAD", task).asking("partNumber", "1"));
    int parts =
        RoleRequests.header(head, "x-amz-mp-parts-count")
            .map(Integer::parseInt)
            .orElseThrow(
                () ->
                    new S3Exception(
                        S3Error.InvalidRequest,
                        "Only an object of a multipart upload has a COMPOSITE checksum."));
    var read = Request.of("GET", task).with(Map.of("if-match", etag(head)));
    var sums = new ArrayList<String>();
    for (int part = 1; part <= parts; part++) {
      sums.add(sum(read.asking("partNumber", Integer.toString(part)), algorithm).value());
    }
    return new Summed(head, ChecksumMath.composite(algorithm, sums));
  }

  private static String etag(S3Response response) {
    return RoleRequests.header(response, "etag").orElseThrow();
  }
}
