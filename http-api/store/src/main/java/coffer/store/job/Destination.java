package coffer.store.job;

import java.util.Map;
import java.util.Optional;

/**
 * A place to which a job writes files.
 *
 * @param bucket the name of a general purpose bucket
 * @param prefix as the user gave it; may be empty
 * @param encryption the headers of PutObject, in lower case; empty for the bucket's default
 */
public record Destination(
    String bucket, Optional<String> expectedOwner, String prefix, Map<String, String> encryption) {
  public Destination {
    encryption = Map.copyOf(encryption);
  }

  /** The beginning of the keys of a job's files: {@code PREFIX/job-ID/}. */
  public String folder(String jobId) {
    return (prefix.isEmpty() || prefix.endsWith("/") ? prefix : prefix + "/")
        + "job-"
        + jobId
        + "/";
  }
}
