package coffer.store.lock;

import coffer.policy.ParsedDocuments;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import coffer.store.text.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code ObjectLockConfiguration} of a bucket. A bucket with one has Object Lock, which cannot
 * be turned off.
 */
public record ObjectLockConfiguration(Optional<DefaultRetention> defaultRetention) {
  /** The subresource, which is also the name of the stored document. */
  public static final String NAME = "object-lock";

  private static final String ROOT = "ObjectLockConfiguration";
  private static final int DAYS_MAX = 36_500;
  private static final int YEARS_MAX = 100;

  /** The configuration of a bucket without a default retention. */
  public static final ObjectLockConfiguration ENABLED =
      new ObjectLockConfiguration(Optional.empty());

  private static final ParsedDocuments<ObjectLockConfiguration> STORED =
      new ParsedDocuments<>(
          xml -> read(XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), ROOT)));

  /** Whether the bucket has Object Lock. */
  public static boolean isOn(Bucket bucket) {
    return bucket.document(NAME).isPresent();
  }

  /** Returns the default retention of a bucket. */
  public static Optional<DefaultRetention> defaultOf(Bucket bucket) {
    return bucket.document(NAME).flatMap(xml -> STORED.of(xml).defaultRetention());
  }

  /**
   * Reads a validated request body. Fails with MalformedXML, InvalidRetentionPeriod, and with
   * NotImplemented for event holds.
   */
  public static ObjectLockConfiguration parse(XmlElement body) {
    var parsed = read(body);
    parsed.defaultRetention().ifPresent(ObjectLockConfiguration::requirePeriod);
    return parsed;
  }

  private static ObjectLockConfiguration read(XmlElement root) {
    return new ObjectLockConfiguration(
        root.child("Rule")
            .flatMap(rule -> rule.child("DefaultRetention"))
            .map(ObjectLockConfiguration::retention));
  }

  private static DefaultRetention retention(XmlElement element) {
    if (element.child("DefaultEventHold").isPresent()) {
      throw new StoreException(
          Failure.NOT_SUPPORTED, "This bucket does not support event holds of Object Lock");
    }
    var days = element.childText("Days");
    var years = element.childText("Years");
    if (days.isPresent() == years.isPresent()) {
      throw XmlSchema.malformed("DefaultRetention has either Days or Years");
    }
    return new DefaultRetention(
        Retention.Mode.valueOf(element.childText("Mode").orElseThrow()),
        Integer.parseInt(days.or(() -> years).orElseThrow()),
        years.isPresent());
  }

  private static void requirePeriod(DefaultRetention retention) {
    int period = retention.period();
    if (period < 1 || period > (retention.years() ? YEARS_MAX : DAYS_MAX)) {
      throw new StoreException(
          Failure.INVALID_RETENTION_PERIOD,
          period < 1
              ? "Default retention period must be a positive integer value."
              : "Default retention period too large.",
          Map.of(
              "ArgumentName",
              retention.years() ? "Years" : "Days",
              "ArgumentValue",
              Integer.toString(period)));
    }
  }

  /** Returns the document to store, which GetObjectLockConfiguration also returns. */
  public String xml() {
    var xml = XmlWriter.document(ROOT).text("ObjectLockEnabled", "Enabled");
    defaultRetention.ifPresent(
        retention ->
            xml.open("Rule")
                .open("DefaultRetention")
                .text("Mode", retention.mode().name())
                .text(retention.years() ? "Years" : "Days", Integer.toString(retention.period()))
                .close()
                .close());
    return new String(xml.bytes(), StandardCharsets.UTF_8);
  }
}
