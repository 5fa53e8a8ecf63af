package coffer.http.batch.report;

import coffer.http.batch.manifest.Cells;
import coffer.http.batch.manifest.RowFiles;
import coffer.http.s3.header.XmlDates;
import coffer.store.job.Destination;
import coffer.store.job.JobObjects;
import coffer.store.job.Report;
import coffer.store.job.TaskResult;
import coffer.store.text.Csv;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A report in the format {@code Report_CSV_20180820}: files of succeeded and of failed tasks, a
 * line each. See the AWS page "Examples: S3 Batch Operations completion reports".
 */
public final class CompletionReport {
  /** As on AWS, the rows have the status and the error code in the other order. */
  private static final String SCHEMA =
      "Bucket, Key, VersionId, TaskStatus, ErrorCode, HTTPStatusCode, ResultMessage";

  private static final String SUCCEEDED = "succeeded";
  private static final String FAILED = "failed";
  private static final int MESSAGE_CHARS_MAX = 8192;
  private static final RowFiles.Format CSV =
      new RowFiles.Format("text/csv", UnaryOperator.identity());

  private CompletionReport() {}

  /** Writes the files, and last their {@code manifest.json}. Blocks. */
  public static void write(
      Report report,
      String jobId,
      Instant created,
      Iterator<TaskResult> results,
      JobObjects objects) {
    var to = report.destination();
    var succeeded = files(to, jobId, SUCCEEDED, objects);
    var failed = files(to, jobId, FAILED, objects);
    results.forEachRemaining(
        result -> {
          if (!result.succeeded()) {
            failed.add(row(result));
          } else if (!report.failedTasksOnly()) {
            succeeded.add(row(result));
          }
        });
    var json = new LinkedHashMap<String, Object>();
    json.put("Format", "Report_CSV_20180820");
    json.put("ReportCreationDate", XmlDates.millis(created));
    json.put(
        "Results",
        Stream.concat(entries(succeeded, SUCCEEDED, to), entries(failed, FAILED, to)).toList());
    json.put("ReportSchema", SCHEMA);
    RowFiles.announce(objects, to, to.folder(jobId), json);
  }

  /** Returns a key for each kind of file that a report has. */
  public static List<String> sampleKeys(Destination to, String jobId) {
    return List.of(to.folder(jobId) + "manifest.json", key(to, jobId, FAILED, 0));
  }

  private static RowFiles files(Destination to, String jobId, String status, JobObjects objects) {
    return new RowFiles(objects, to, CSV, number -> key(to, jobId, status, number));
  }

  private static String key(Destination to, String jobId, String status, int number) {
    var name = (jobId + status + number).getBytes(StandardCharsets.UTF_8);
    return to.folder(jobId) + "results/" + RowFiles.md5Hex(name) + ".csv";
  }

  private static Stream<Map<String, Object>> entries(
      RowFiles files, String status, Destination to) {
    return files.finish().stream()
        .map(
            file -> {
              var entry = new LinkedHashMap<String, Object>();
              entry.put("TaskExecutionStatus", status);
              entry.put("Bucket", to.bucket());
              entry.put("MD5Checksum", file.md5());
              entry.put("Key", file.key());
              return entry;
            });
  }

  private static String row(TaskResult result) {
    return String.join(
            ",",
            Cells.of(result.task()),
            result.succeeded() ? SUCCEEDED : FAILED,
            Integer.toString(result.status()),
            text(result.errorCode()),
            text(result.message()))
        + "\r\n";
  }

  private static String text(String any) {
    return Csv.text(any.substring(0, Math.min(any.length(), MESSAGE_CHARS_MAX)));
  }
}
