package coffer.node.cli.importer.bucket;

import coffer.http.error.S3Exception;
import coffer.http.s3.configuration.CorsConfiguration;
import coffer.http.s3.configuration.WebsiteConfiguration;
import coffer.kms.stage.Reason;
import coffer.node.cli.importer.policy.MinioPolicy;
import coffer.node.cli.importer.report.Report;
import coffer.node.cli.importer.side.Side;
import coffer.node.cli.importer.side.SideFailure;
import coffer.policy.PolicyDocument;
import coffer.store.StoreException;
import coffer.store.event.NotificationConfiguration;
import coffer.store.object.TagSet;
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
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Settings source;
  private final Report report;
  private final Optional<byte[]> encryption;
  private final Map<String, String> tags;

  /** In the order in which they are written: what deletes or locks comes last. */
  private final Map<Setting, byte[]> late = new LinkedHashMap<>();

  private final Optional<NotificationConfiguration> notifications;

  private boolean unblocks;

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
        .ifPresent(
            document -> {
              late.put(Setting.POLICY, document.getBytes(StandardCharsets.UTF_8));
              unblocks =
                  !late.containsKey(Setting.PUBLIC_ACCESS)
                      && PolicyDocument.parse(document).isPublic();
            });
    if (unblocks) {
      report.note(
          subject(Setting.POLICY), "it is public, so the bucket has no public access block");
    }
  }

  private Optional<byte[]> quota(byte[] document) {
    var xml = XmlWriter.document("QuotaConfiguration");
    try {
      if (source.ofMinio()) {
        var quota = JSON.readTree(document);
        if (quota.path("rate").asLong() > 0 || quota.path("requests").asLong() > 0) {
          leftBehind(Setting.QUOTA, "Coffer limits the rate of accounts and users, not of buckets");
        }
        long bytes = Math.max(quota.path("size").asLong(), quota.path("quota").asLong());
        return bytes > 0 ? Optional.of(xml.text("Bytes", "" + bytes).bytes()) : Optional.empty();
      }
      var quota = XmlElement.parse(document, "QuotaConfiguration");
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
    return "bucket " + source.bucket() + ": " + setting.title;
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
  public TargetBucket writeEarly(TargetBucket bucket, Optional<String> origin) {
    return bucket.prepare(source, origin, encryption);
  }

  /** Writes the rest. A setting that the target refuses is reported. */
  public void writeLate(Side target, TargetBucket bucket, boolean overwrites) {
    var path = "/" + source.bucket();
    var all = new LinkedHashMap<>(bucket.tags());
    all.putAll(tags);
    if (!all.equals(bucket.tags())) {
      write(Setting.TAGS, () -> target.put(path, Setting.TAGS.query(), new TagSet(all).xml()));
    }
    if (unblocks) {
      write(
          Setting.PUBLIC_ACCESS, () -> target.send("DELETE", path, Setting.PUBLIC_ACCESS.query()));
    }
    late.forEach(
        (setting, xml) ->
            danger(setting, bucket)
                .filter(_ -> !overwrites)
                .ifPresentOrElse(
                    reason -> leftBehind(setting, reason + " (--overwrite copies the source's)"),
                    () -> write(setting, () -> target.put(path, setting.query(), xml))));
    notifications.ifPresent(carried -> writeNotifications(carried, target, bucket));
    // One that the source has lost since the last run cannot be told from one of the operator.
    for (var setting : List.of(Setting.POLICY, Setting.LIFECYCLE, Setting.CORS, Setting.WEBSITE)) {
      if (!late.containsKey(setting) && bucket.present(setting).document(setting).isPresent()) {
        report.note(subject(setting), "the target keeps its own, and the source has none to copy");
      }
    }
  }

  /** Why the source's setting could cost the target objects. */
  private Optional<String> danger(Setting setting, TargetBucket bucket) {
    if (setting == Setting.LIFECYCLE && bucket.isShared()) {
      return Optional.of("they would also expire the objects of clients or other sources");
    }
    if (setting == Setting.LOCK
        && !DefaultRetention.of(source).covers(DefaultRetention.of(bucket.present(setting)))) {
      return Optional.of("the target keeps its longer or stricter default retention");
    }
    return Optional.empty();
  }

  private record DefaultRetention(boolean isCompliance, long days) {
    static DefaultRetention of(Settings settings) {
      return settings
          .xml(Setting.LOCK)
          .flatMap(lock -> lock.child("Rule"))
          .flatMap(rule -> rule.child("DefaultRetention"))
          .map(
              rule ->
                  new DefaultRetention(
                      rule.childText("Mode").orElse("").equals("COMPLIANCE"),
                      number(rule, "Days") + 365 * number(rule, "Years")))
          .orElse(new DefaultRetention(false, 0));
    }

    private static long number(XmlElement rule, String name) {
      return rule.childText(name)
          .filter(text -> text.matches("[0-9]{1,9}"))
          .map(Long::parseLong)
          .orElse(0L);
    }

    boolean covers(DefaultRetention other) {
      return days >= other.days && (isCompliance || !other.isCompliance);
    }
  }

  /** Never over other rules, whose consumers would silently get no more events. */
  private void writeNotifications(
      NotificationConfiguration carried, Side target, TargetBucket bucket) {
    var setting = Setting.NOTIFICATION;
    var present = bucket.present(setting).xml(setting).map(NotificationConfiguration::of);
    if (present.isEmpty()) {
      write(setting, () -> target.put("/" + source.bucket(), setting.query(), carried.xml()));
    } else if (!NotificationRules.same(present.get(), carried)) {
      leftBehind(setting, "the target has other rules, and keeps them");
    }
  }

  private void write(Setting setting, Runnable request) {
    try {
      request.run();
    } catch (SideFailure failed) {
      if (failed.isGeneral() || failed.remote().isPassing()) {
        throw failed;
      }
      leftBehind(setting, Reason.of(failed));
    }
  }
}
