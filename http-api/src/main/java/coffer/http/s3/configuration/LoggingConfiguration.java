package coffer.http.s3.configuration;

import coffer.http.wire.XmlBodies;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The target of a bucket's access logs. See the AWS page "Enabling Amazon S3 server access
 * logging".
 *
 * @param bucket the name of the target bucket
 * @param prefix of the keys of log objects; may be empty
 * @param grants the {@code Grant} elements of {@code TargetGrants}, for the ACLs of log objects
 */
public record LoggingConfiguration(
    String bucket, String prefix, KeyFormat format, List<XmlElement> grants) {
  /** The subresource, and the name under which the bucket keeps the document. */
  public static final String NAME = BucketConfiguration.LOGGING;

  /** The keys of log objects, after the prefix. */
  public enum KeyFormat {
    /** {@code YYYY-MM-DD-hh-mm-ss-UNIQUE}. */
    SIMPLE,
    /** {@code ACCOUNT/REGION/BUCKET/YYYY/MM/DD/YYYY-MM-DD-hh-mm-ss-UNIQUE}, by time of delivery. */
    PARTITIONED_BY_DELIVERY,
    /** The same by the day of the requests, with 00 for hours, minutes and seconds. */
    PARTITIONED_BY_EVENT
  }

  public LoggingConfiguration {
    grants = List.copyOf(grants);
  }

  /** Parses a stored configuration. */
  public static Optional<LoggingConfiguration> parse(String xml) {
    return of(XmlBodies.LOGGING.read(xml.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Returns the configuration in a {@code BucketLoggingStatus}.
   *
   * @return empty if logging is off
   */
  public static Optional<LoggingConfiguration> of(XmlElement root) {
    return root.child("LoggingEnabled")
        .map(
            enabled ->
                new LoggingConfiguration(
                    enabled.childText("TargetBucket").orElse(""),
                    enabled.childText("TargetPrefix").orElse(""),
                    enabled
                        .child("TargetObjectKeyFormat")
                        .flatMap(format -> format.child("PartitionedPrefix"))
                        .map(LoggingConfiguration::partitioned)
                        .orElse(KeyFormat.SIMPLE),
                    enabled.child("TargetGrants").map(XmlElement::children).orElse(List.of())));
  }

  private static KeyFormat partitioned(XmlElement prefix) {
    return prefix.childText("PartitionDateSource").filter("DeliveryTime"::equals).isPresent()
        ? KeyFormat.PARTITIONED_BY_DELIVERY
        : KeyFormat.PARTITIONED_BY_EVENT;
  }
}
