package coffer.store.replication;

import static coffer.store.text.XmlSchema.choiceOrNothing;
import static coffer.store.text.XmlSchema.element;
import static coffer.store.text.XmlSchema.text;
import static coffer.store.text.XmlType.INT;
import static coffer.store.text.XmlType.STRING;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.OperatorTarget;
import coffer.store.event.Site;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import coffer.store.text.XmlType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The elements of a {@link ReplicationConfiguration}, and what they mean. */
final class ReplicationXml {
  static final String ROOT = "ReplicationConfiguration";
  static final int RULES_MAX = 1000;

  private static final String NAME = "([A-Za-z0-9._-]{1,255})";
  private static final Pattern SITE = Pattern.compile(OperatorTarget.ARN_START + "site:::" + NAME);
  private static final Pattern BUCKET = Pattern.compile("arn:aws:s3:::" + NAME);
  private static final Pattern ROLE = Pattern.compile("arn:aws:iam::\\d{12}:role/[!-~]{1,576}");
  private static final Pattern BOTH = Pattern.compile(SITE + "/" + NAME);

  private static final XmlSchema STATUS = text("Status", XmlType.oneOf("Enabled", "Disabled"));
  private static final XmlSchema PREFIX = text("Prefix", STRING);
  private static final XmlSchema TAG = element("Tag", text("Key", STRING), text("Value", STRING));
  private static final XmlSchema MINUTES = text("Minutes", INT).optional();

  private static final XmlSchema DESTINATION =
      element(
          "Destination",
          text("Bucket", STRING),
          text("Account", STRING).optional(),
          text("StorageClass", STRING).optional(),
          element("AccessControlTranslation", text("Owner", XmlType.oneOf("Destination")))
              .optional(),
          element("EncryptionConfiguration", text("ReplicaKmsKeyID", STRING).optional()).optional(),
          element("ReplicationTime", STATUS, element("Time", MINUTES).optional()).optional(),
          element("Metrics", STATUS, element("EventThreshold", MINUTES).optional()).optional());

  private static final XmlSchema RULE =
      element(
          "Rule",
          text("ID", STRING).optional(),
          text("Priority", INT).optional(),
          STATUS,
          PREFIX.optional(),
          choiceOrNothing(
                  "Filter", PREFIX, TAG, element("And", PREFIX.optional(), TAG.times(0, 10)))
              .optional(),
          element(
                  "SourceSelectionCriteria",
                  element("SseKmsEncryptedObjects", STATUS).optional(),
                  element("ReplicaModifications", STATUS).optional())
              .optional(),
          element("ExistingObjectReplication", STATUS).optional(),
          element("DeleteMarkerReplication", STATUS.optional()).optional(),
          DESTINATION);

  static final XmlSchema SCHEMA =
      element(ROOT, text("Role", STRING).optional(), RULE.times(1, RULES_MAX));

  private ReplicationXml() {}

  static ReplicationConfiguration read(byte[] document) {
    var root = XmlElement.parse(document, ROOT);
    var role = root.childText("Role").orElse("");
    return new ReplicationConfiguration(
        root.children("Rule").stream().map(rule -> rule(role, rule)).toList());
  }

  static ReplicationRule rule(String role, XmlElement rule) {
    var filter = rule.child("Filter");
    var conditions = filter.map(found -> found.child("And").orElse(found)).orElse(rule);
    var to = rule.child("Destination").orElseThrow();
    var destination = destination(role.strip(), to.childText("Bucket").orElseThrow().strip());
    return new ReplicationRule(
        rule.childText("ID").orElse(""),
        isEnabled(rule),
        rule.childText("Priority").map(Integer::parseInt).orElse(0),
        conditions.childText("Prefix").orElse(""),
        tags(conditions),
        filter.isEmpty() || isEnabled(rule, "DeleteMarkerReplication"),
        destination,
        replicaKmsKey(rule),
        to.childText("StorageClass"),
        Optional.of(
                new ReplicationRule.Local(role.strip(), to.childText("Account").map(String::strip)))
            .filter(_ -> destination.inThisStore()));
  }

  static Optional<String> replicaKmsKey(XmlElement rule) {
    return at(rule, "Destination", "EncryptionConfiguration", "ReplicaKmsKeyID")
        .map(key -> key.text().strip())
        .filter(key -> !key.isEmpty());
  }

  private static Map<String, String> tags(XmlElement conditions) {
    var tags = new HashMap<String, String>();
    for (var tag : conditions.children("Tag")) {
      var key = tag.childText("Key").orElseThrow();
      if (tags.put(key, tag.childText("Value").orElseThrow()) != null) {
        throw new StoreException(Failure.INVALID_REQUEST, "Duplicate Tag Keys are not allowed.");
      }
    }
    return tags;
  }

  private static Destination destination(String role, String arn) {
    var both = BOTH.matcher(arn);
    if (both.matches()) {
      return new Destination(both.group(1), both.group(2));
    }
    var bucket = BUCKET.matcher(arn);
    if (!bucket.matches()) {
      throw invalid(
          "Bucket",
          arn,
          "Invalid bucket ARN. Use arn:aws:s3:::BUCKET or arn:coffer:site:::SITE/BUCKET.");
    }
    if (ROLE.matcher(role).matches()) {
      return new Destination(Site.LOCAL, bucket.group(1));
    }
    var site = SITE.matcher(role);
    if (!site.matches()) {
      throw invalid(
          "Role",
          role,
          "The Role must name the site of the destination bucket, as arn:coffer:site:::SITE,"
              + " or be the ARN of an IAM role for a bucket in this store."
              + " An operator adds sites with `coffer target add`.");
    }
    return new Destination(site.group(1), bucket.group(1));
  }

  static Optional<XmlElement> at(XmlElement from, String... path) {
    var found = Optional.of(from);
    for (var name : path) {
      found = found.flatMap(element -> element.child(name));
    }
    return found;
  }

  /** Whether the element at the path is there, with the status {@code Enabled}. */
  static boolean isEnabled(XmlElement from, String... path) {
    return at(from, path)
        .flatMap(element -> element.childText("Status"))
        .filter("Enabled"::equals)
        .isPresent();
  }

  static StoreException invalid(String element, String value, String message) {
    return new StoreException(
        Failure.INVALID_ARGUMENT, message, Map.of("ArgumentName", element, "ArgumentValue", value));
  }
}
