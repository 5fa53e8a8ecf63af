package coffer.http.s3.configuration;

import coffer.http.wire.XmlBodies;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A configuration of regular reports about the objects of a bucket. See the AWS page "Cataloging
 * and analyzing your data with S3 Inventory".
 *
 * @param xml as submitted
 * @param prefix of the keys to list; may be empty
 * @param allVersions whether to list older versions and delete markers, too
 * @param fields the optional fields
 */
public record InventoryConfiguration(
    XmlElement xml,
    String id,
    boolean enabled,
    String prefix,
    boolean allVersions,
    boolean weekly,
    List<String> fields,
    Target target) {
  /** The subresource, and the name under which the bucket keeps all its configurations. */
  public static final String NAME = "inventory";

  private static final String ROOT = "InventoryConfigurations";
  private static final String ONE = "InventoryConfiguration";

  /**
   * The place of the reports.
   *
   * @param account the expected owner of the bucket
   * @param prefix of the keys of reports; may be empty
   * @param format {@code CSV}, {@code ORC} or {@code Parquet}
   */
  public record Target(
      String bucketArn,
      Optional<String> account,
      String prefix,
      String format,
      Encryption encryption) {
    private static final String ARN = "arn:aws:s3:::";

    /** The name of the bucket; empty for another kind of ARN. */
    public Optional<String> bucket() {
      return Optional.of(bucketArn)
          .filter(arn -> arn.startsWith(ARN))
          .map(arn -> arn.substring(ARN.length()));
    }
  }

  /** The encryption of reports. */
  public sealed interface Encryption {
    /** That of the bucket. */
    record OfBucket() implements Encryption {}

    /** SSE-S3. */
    record S3() implements Encryption {}

    /** SSE-KMS under this key. */
    record Kms(String keyId) implements Encryption {}
  }

  public static final BucketDocument<List<InventoryConfiguration>> STORED =
      new BucketDocument<>(bucket -> bucket.document(NAME), InventoryConfiguration::parse);

  public InventoryConfiguration {
    fields = List.copyOf(fields);
  }

  /** Parses the body of PutBucketInventoryConfiguration; fails with MalformedXML. */
  public static InventoryConfiguration read(byte[] body) {
    return of(XmlBodies.INVENTORY.read(body));
  }

  /** Returns all configurations of a bucket in the order of their IDs. */
  public static List<InventoryConfiguration> of(Bucket bucket) {
    return STORED.parse(bucket).orElse(List.of());
  }

  private static List<InventoryConfiguration> parse(String xml) {
    return XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), ROOT).children(ONE).stream()
        .map(InventoryConfiguration::of)
        .toList();
  }

  /** Returns the document of all configurations; empty for none. */
  public static Optional<String> document(List<InventoryConfiguration> all) {
    if (all.isEmpty()) {
      return Optional.empty();
    }
    var xml = XmlWriter.plainDocument(ROOT);
    all.forEach(one -> xml.element(one.xml()));
    return Optional.of(new String(xml.bytes(), StandardCharsets.UTF_8));
  }

  private static InventoryConfiguration of(XmlElement xml) {
    var to = xml.child("Destination").flatMap(of -> of.child("S3BucketDestination")).orElseThrow();
    return new InventoryConfiguration(
        xml,
        text(xml, "Id"),
        text(xml, "IsEnabled").equals("true"),
        xml.child("Filter").map(filter -> text(filter, "Prefix")).orElse(""),
        text(xml, "IncludedObjectVersions").equals("All"),
        xml.child("Schedule").filter(of -> text(of, "Frequency").equals("Weekly")).isPresent(),
        xml.child("OptionalFields").map(list -> list.children("Field")).orElse(List.of()).stream()
            .map(XmlElement::text)
            .toList(),
        new Target(
            text(to, "Bucket"),
            to.childText("AccountId").filter(id -> !id.isEmpty()),
            text(to, "Prefix"),
            text(to, "Format"),
            encryption(to)));
  }

  private static Encryption encryption(XmlElement to) {
    var asked = to.child("Encryption");
    var key = asked.flatMap(of -> of.child("SSE-KMS"));
    if (key.isPresent()) {
      return new Encryption.Kms(text(key.get(), "KeyId"));
    }
    return asked.flatMap(of -> of.child("SSE-S3")).isPresent()
        ? new Encryption.S3()
        : new Encryption.OfBucket();
  }

  private static String text(XmlElement element, String name) {
    return element.childText(name).map(String::strip).orElse("");
  }
}
