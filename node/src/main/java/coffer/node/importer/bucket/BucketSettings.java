package coffer.node.importer.bucket;

import coffer.http.error.S3Exception;
import coffer.http.s3.configuration.CorsConfiguration;
import coffer.http.s3.configuration.WebsiteConfiguration;
import coffer.node.importer.policy.MinioPolicy;
import coffer.node.importer.report.Report;
import coffer.stage.Reason;
import coffer.store.StoreException;
import coffer.store.event.NotificationConfiguration;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The settings of a bucket as the target gets them. Making them reports what is left out. */
public final class BucketSettings {
  static final String QUOTA_ROOT = "QuotaConfiguration";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Settings source;
  private final Report report;
  private final Optional<byte[]> encryption;
  private final Map<String, String> tags;

  /** In the order in which they are written: what deletes or locks comes last. */
  private final Map<Setting, byte[]> late = new LinkedHashMap<>();

  private final Optional<NotificationConfiguration> notifications;

  /**
   * @param account the owner of the bucket in the target
   * @param keys the target's KMS key for one of the source; empty for the default
   */
  public BucketSettings(
      Settings source, String account, Function<String, Optional<String>> keys, Report report) {
    this.source = source;
    this.report = report;
    encryption = kmsDefault(source).map(rule -> encryption(rule, keys));
    tags = source.xml(Setting.TAGS).map(TargetBucket::tagsIn).orElseGet(LinkedHashMap::new);
    tags.keySet().removeIf(key -> key.startsWith("aws:") || key.equals(TargetBucket.SOURCE_TAG));
    tags.remove(TargetBucket.SETTINGS_TAG);
    copy(Setting.CORS, CorsConfiguration::check);
    copy(Setting.WEBSITE, WebsiteConfiguration::check);
    copy(Setting.PUBLIC_ACCESS, document -> {});
    source
        .document(Setting.POLICY)
        .ifPresent(json -> policy(new String(json, StandardCharsets.UTF_8), account));
    source
        .document(Setting.QUOTA)
        .flatMap(this::quota)
        .ifPresent(xml -> late.put(Setting.QUOTA, xml));
    source
        .xml(Setting.LIFECYCLE)
        .flatMap(rules -> LifecycleRules.of(rules, reason -> leftBehind(Setting.LIFECYCLE, reason)))
        .ifPresent(xml -> late.put(Setting.LIFECYCLE, xml));
    if (source.xml(Setting.LOCK).flatMap(lock -> lock.child("Rule")).isPresent()) {
      copy(Setting.LOCK, document -> {});
    }
    notifications = source.xml(Setting.NOTIFICATION).flatMap(this::notifications);
    reportTheRest();
  }

  static Optional<XmlElement> kmsDefault(Settings settings) {
    return settings
        .xml(Setting.ENCRYPTION)
        .flatMap(root -> root.child("Rule"))
        .flatMap(rule -> rule.child("ApplyServerSideEncryptionByDefault"))
        .filter(chosen -> chosen.childText("SSEAlgorithm").orElse("").startsWith("aws:kms"));
  }

  private static byte[] encryption(XmlElement chosen, Function<String, Optional<String>> keys) {
    return XmlWriter.document(Setting.ENCRYPTION.root)
        .open("Rule")
        .open(chosen.name())
        .text("SSEAlgorithm", chosen.childText("SSEAlgorithm"))
        .text("KMSMasterKeyID", chosen.childText("KMSMasterKeyID").flatMap(keys))
        .bytes();
  }

  private void copy(Setting setting, Consumer<byte[]> check) {
    if (source.xml(setting).isPresent()) {
      var document = source.document(setting).orElseThrow();
      try {
        check.accept(document);
        late.put(setting, document);
      } catch (S3Exception | StoreException refused) {
        leftBehind(setting, Reason.of(refused));
      }
    }
  }

  private void policy(String json, String account) {
    var translated =
        source.ofMinio()
            ? MinioPolicy.ofMinioBucket(json, source.bucket())
            : MinioPolicy.ofBucket(json, source.bucket(), account);
    if (translated.faithful()) {
      translated.notes().forEach(note -> report.note(subject(Setting.POLICY), note));
    } else {
      leftBehind(Setting.POLICY, String.join("; ", translated.notes()));
    }
    translated
        .document()
        .ifPresent(document -> late.put(Setting.POLICY, document.getBytes(StandardCharsets.UTF_8)));
  }

  private Optional<byte[]> quota(byte[] document) {
    var xml = XmlWriter.document(QUOTA_ROOT);
    try {
      if (source.ofMinio()) {
        var quota = JSON.readTree(document);
        if (quota.path("rate").asLong() > 0 || quota.path("requests").asLong() > 0) {
          leftBehind(Setting.QUOTA, "Coffer limits the rate of accounts and users, not of buckets");
        }
        long bytes = Math.max(quota.path("size").asLong(), quota.path("quota").asLong());
        return bytes > 0 ? Optional.of(xml.text("Bytes", "" + bytes).bytes()) : Optional.empty();
      }
      var quota = XmlElement.parse(document, QUOTA_ROOT);
      xml.text("Bytes", quota.childText("Bytes")).text("Objects", quota.childText("Objects"));
      return quota.child("Bytes").or(() -> quota.child("Objects")).map(any -> xml.bytes());
    } catch (IOException | StoreException malformed) {
      leftBehind(Setting.QUOTA, "it is unreadable");
      return Optional.empty();
    }
  }

  private Optional<NotificationConfiguration> notifications(XmlElement document) {
    var carried = NotificationRules.of(document, why -> leftBehind(Setting.NOTIFICATION, why));
    carried.rules().stream()
        .flatMap(rule -> rule.targetId().stream())
        .distinct()
        .map(id -> "they need the target " + id + ", which only coffer target add makes")
        .forEach(note -> report.note(subject(Setting.NOTIFICATION), note));
    return Optional.of(carried).filter(some -> !some.rules().isEmpty());
  }

  private void reportTheRest() {
    source
        .xml(Setting.REPLICATION)
        .map(ReplicationRules::leftBehind)
        .ifPresent(rules -> rules.forEach(reason -> leftBehind(Setting.REPLICATION, reason)));
    source
        .xml(Setting.LOGGING)
        .ifPresent(
            any ->
                leftBehind(
                    Setting.LOGGING,
                    "it needs a policy on the bucket of the logs: set it up again"));
    if (source
        .xml(Setting.ACL)
        .flatMap(acl -> acl.child("AccessControlList"))
        .filter(list -> list.children().size() > 1)
        .isPresent()) {
      leftBehind(Setting.ACL, "grants to others are not copied, neither of buckets nor of objects");
    }
    if (source
        .xml(Setting.VERSIONING)
        .flatMap(root -> root.child("ExcludedPrefixes").or(() -> root.child("ExcludeFolders")))
        .isPresent()) {
      report.note(
          subject(Setting.VERSIONING), "Coffer keeps versions of all keys, also of excluded ones");
    }
  }

  private String subject(Setting setting) {
    return setting.subjectIn(source.bucket());
  }

  private void leftBehind(Setting setting, String reason) {
    report.leftBehind(subject(setting), reason);
  }

  /** The titles of the settings that are carried over. */
  public List<String> titles() {
    var titles = new ArrayList<String>();
    source.versioning().ifPresent(status -> titles.add(Setting.VERSIONING.title));
    if (source.isLocked()) {
      titles.add(Setting.LOCK.title);
    }
    encryption.ifPresent(any -> titles.add(Setting.ENCRYPTION.title));
    if (!tags.isEmpty()) {
      titles.add(Setting.TAGS.title);
    }
    late.keySet().forEach(one -> titles.add(one == Setting.LOCK ? "default retention" : one.title));
    notifications.ifPresent(any -> titles.add(Setting.NOTIFICATION.title));
    return titles;
  }

  /** Writes what must be there before the objects. */
  public void writeEarly(SettingsWriter target) {
    target.prepare(source, encryption);
    var quota = late.get(Setting.QUOTA);
    if (quota != null && target.isRaisedBy(quota)) {
      target.merge(Setting.QUOTA, quota);
      late.remove(Setting.QUOTA);
    }
  }

  /** Writes the rest. */
  public void writeLate(SettingsWriter target) {
    target.addTags(tags);
    target.mergeAccess(
        Optional.ofNullable(late.get(Setting.POLICY)),
        Optional.ofNullable(late.get(Setting.PUBLIC_ACCESS)));
    late.forEach(
        (setting, document) -> {
          if (setting != Setting.POLICY && setting != Setting.PUBLIC_ACCESS) {
            target.merge(setting, document);
          }
        });
    notifications.ifPresent(target::addNotifications);
    for (var setting : List.of(Setting.POLICY, Setting.LIFECYCLE, Setting.CORS, Setting.WEBSITE)) {
      if (!late.containsKey(setting) && target.bucket().document(setting).isPresent()) {
        report.note(subject(setting), "the target keeps its own, and the source has none to copy");
      }
    }
  }
}
