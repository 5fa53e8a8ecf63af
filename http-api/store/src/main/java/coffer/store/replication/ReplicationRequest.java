package coffer.store.replication;

import static coffer.store.replication.ReplicationXml.at;
import static coffer.store.replication.ReplicationXml.invalid;
import static coffer.store.replication.ReplicationXml.isEnabled;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import coffer.store.text.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The validation of the body of PutBucketReplication, as far as it needs no bucket and no site. */
public final class ReplicationRequest {
  /** Each costs every write an event, and the version's row a status. AWS has the same limit. */
  private static final int DESTINATIONS_MAX = 28;

  private static final int ID_CHARS_MAX = 255;
  private static final int PREFIX_BYTES_MAX = 1024;

  /** Both travel in headers, and only the destination knows which it has. */
  private static final Pattern KMS_KEY = Pattern.compile("[!-~]{1,2048}");

  private static final Pattern STORAGE_CLASS = Pattern.compile("[A-Z_]{1,64}");

  private ReplicationRequest() {}

  /**
   * Returns the document to store, in which every rule has an id. Fails with MalformedXML,
   * InvalidArgument and InvalidRequest as AWS does, and with NotImplemented for what Coffer would
   * not carry out.
   *
   * @param ids makes unique ids
   */
  public static String checked(byte[] body, Supplier<String> ids) {
    var root = ReplicationXml.SCHEMA.read(body);
    var xml = XmlWriter.document(ReplicationXml.ROOT);
    xml.text("Role", root.childText("Role").orElse(""));
    for (var rule : root.children("Rule")) {
      checkForm(rule);
      checkEncryption(rule);
      checkSupport(rule);
      checkOwner(root.childText("Role").orElse(""), rule);
      xml.open("Rule").text("ID", rule.childText("ID").filter(id -> !id.isEmpty()).orElseGet(ids));
      rule.children().stream().filter(child -> !child.name().equals("ID")).forEach(xml::element);
      xml.close();
    }
    var document = xml.bytes();
    var rules = ReplicationXml.read(document).rules();
    rules.forEach(ReplicationRequest::checkValues);
    checkTogether(rules, haveFilters(root.children("Rule")));
    return new String(document, StandardCharsets.UTF_8);
  }

  /** AWS has two schemas: the first with a {@code Prefix}, the second with a {@code Filter}. */
  private static void checkForm(XmlElement rule) {
    boolean filtered = rule.child("Filter").isPresent();
    if (filtered && rule.child("Prefix").isPresent()) {
      throw XmlSchema.malformed("a Rule has either a Filter or a Prefix");
    }
    if (filtered && at(rule, "DeleteMarkerReplication", "Status").isEmpty()) {
      throw refused("DeleteMarkerReplication must be specified in a rule with a Filter.");
    }
    if (filtered && rule.child("Priority").isEmpty()) {
      throw refused("Priority must be specified in a rule with a Filter.");
    }
    if (!filtered && rule.child("DeleteMarkerReplication").isPresent()) {
      throw refused(
          "DeleteMarkerReplication cannot be used in a rule without a Filter, which always"
              + " replicates delete markers.");
    }
    at(rule, "Filter")
        .map(filter -> filter.child("And").orElse(filter))
        .map(conditions -> new XmlElement("TagSet", "", conditions.children("Tag")))
        .filter(tags -> tags.children().size() == keys(tags))
        .ifPresent(tags -> TagSet.of(tags, TagSet.OF_OBJECT_MAX));
  }

  private static long keys(XmlElement tags) {
    return tags.children().stream().map(tag -> tag.childText("Key")).distinct().count();
  }

  private static void checkEncryption(XmlElement rule) {
    boolean selected = isEnabled(rule, "SourceSelectionCriteria", "SseKmsEncryptedObjects");
    boolean hasKey = ReplicationXml.replicaKmsKey(rule).isPresent();
    if (selected && !hasKey) {
      throw refused("ReplicaKmsKeyID must be specified if SseKmsEncryptedObjects is Enabled.");
    }
    if (hasKey && !selected) {
      throw refused("SseKmsEncryptedObjects must be Enabled if ReplicaKmsKeyID is specified.");
    }
  }

  private static void checkSupport(XmlElement rule) {
    if (isEnabled(rule, "ExistingObjectReplication")) {
      throw unsupported(
          "ExistingObjectReplication with the Status Enabled",
          "Send existing objects with `coffer replication resync`.");
    }
    if (isEnabled(rule, "SourceSelectionCriteria", "ReplicaModifications")) {
      throw unsupported(
          "ReplicaModifications with the Status Enabled",
          "Changes of replicas stay at their site.");
    }
    if (isEnabled(rule, "Destination", "ReplicationTime")
        || at(rule, "Destination", "Metrics", "EventThreshold").isPresent()) {
      throw unsupported(
          "ReplicationTime and EventThreshold", "Alert on the metrics of the lag instead.");
    }
  }

  private static void checkOwner(String role, XmlElement rule) {
    for (var name : List.of("Account", "AccessControlTranslation")) {
      if (at(rule, "Destination", name).isPresent()
          && ReplicationXml.rule(role, rule).local().isEmpty()) {
        throw unsupported(
            name + " for a site", "Replicas are written with the credentials of the site.");
      }
    }
  }

  private static void checkValues(ReplicationRule rule) {
    if (rule.id().length() > ID_CHARS_MAX || rule.id().chars().anyMatch(Character::isISOControl)) {
      throw invalid(
          "ID",
          rule.id(),
          "A rule's ID has at most " + ID_CHARS_MAX + " characters, and no control characters.");
    }
    if (rule.priority() < 0) {
      throw invalid("Priority", "" + rule.priority(), "Priority must not be negative.");
    }
    if (rule.prefix().getBytes(StandardCharsets.UTF_8).length > PREFIX_BYTES_MAX) {
      throw refused("The maximum size of a prefix is " + PREFIX_BYTES_MAX + " bytes.");
    }
    if (rule.deleteMarkers() && !rule.tags().isEmpty()) {
      throw refused("Delete marker replication is not supported if any Tag filter is specified.");
    }
    var key = rule.replicaKmsKey();
    if (key.filter(KMS_KEY.asMatchPredicate().negate()).isPresent()) {
      throw invalid("ReplicaKmsKeyID", key.get(), "ReplicaKmsKeyID is no id or ARN of a key.");
    }
    if (rule.storageClass().filter(STORAGE_CLASS.asMatchPredicate().negate()).isPresent()) {
      throw XmlSchema.malformed("StorageClass is not the name of a storage class");
    }
  }

  private static boolean haveFilters(List<XmlElement> rules) {
    long filtered = rules.stream().filter(rule -> rule.child("Filter").isPresent()).count();
    if (filtered > 0 && filtered < rules.size()) {
      throw refused("Either all rules have a Filter, or none has.");
    }
    return filtered > 0;
  }

  private static void checkTogether(List<ReplicationRule> rules, boolean haveFilters) {
    var ids = new HashSet<String>();
    var priorities = new HashSet<Integer>();
    for (var rule : rules) {
      if (!ids.add(rule.id())) {
        throw invalid("ID", rule.id(), "Rule Id must be unique.");
      }
      if (haveFilters && !priorities.add(rule.priority())) {
        throw refused("Found duplicate priority " + rule.priority() + ".");
      }
    }
    if (rules.stream().map(ReplicationRule::destination).distinct().count() > DESTINATIONS_MAX) {
      throw refused("A bucket replicates to at most " + DESTINATIONS_MAX + " destinations.");
    }
    if (!haveFilters) {
      checkPrefixes(rules);
    }
  }

  /** Rules without a filter have no priority, so no two may match a key. */
  private static void checkPrefixes(List<ReplicationRule> rules) {
    var sorted = rules.stream().map(ReplicationRule::prefix).sorted().toList();
    for (int at = 1; at < sorted.size(); at++) {
      if (sorted.get(at).startsWith(sorted.get(at - 1))) {
        throw refused(
            "Found overlapping prefixes '%s' and '%s'."
                .formatted(sorted.get(at - 1), sorted.get(at)));
      }
    }
  }

  private static StoreException refused(String message) {
    return new StoreException(Failure.INVALID_REQUEST, message);
  }

  private static StoreException unsupported(String element, String instead) {
    return new StoreException(
        Failure.NOT_SUPPORTED, "Coffer does not support " + element + ". " + instead);
  }
}
