package coffer.node.importer.bucket;

import coffer.node.importer.policy.PublicGrants;
import coffer.node.importer.report.Report;
import coffer.node.importer.side.SideFailure;
import coffer.stage.Reason;
import coffer.store.event.NotificationConfiguration;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes settings to a bucket of the target, and reports conflicts and refusals.
 *
 * @param origin the source's name
 * @param mayBePublic whether the operator has named the bucket with {@code --public-bucket}
 */
public record SettingsWriter(
    TargetBucket bucket,
    Optional<String> origin,
    boolean overwrites,
    boolean mayBePublic,
    boolean isDryRun,
    Report report) {
  /** Creates the bucket with what its objects need: versioning, Object Lock and encryption. */
  void prepare(Settings source, Optional<byte[]> encryption) {
    if (!isDryRun) {
      bucket.create(origin);
    }
    var present = bucket.present(Setting.VERSIONING, Setting.LOCK, Setting.ENCRYPTION);
    if (source.isVersioned() && !present.isLocked()) {
      var status = source.versioning().orElseThrow();
      var versioning =
          SettingMerge.of(
              bucket, Setting.VERSIONING, document(Setting.VERSIONING, "Status", status));
      boolean isHarmless = status.equals("Enabled") || !present.isVersioned();
      if ((isHarmless || admits(versioning)) && !isDryRun) {
        write(versioning);
      }
    }
    if (isDryRun) {
      return;
    }
    if (source.isLocked() && !present.isLocked()) {
      bucket.write(Setting.LOCK, document(Setting.LOCK, "ObjectLockEnabled", "Enabled"));
    }
    // A KMS key that the operator has chosen stays.
    if (encryption.isPresent() && BucketSettings.kmsDefault(present).isEmpty()) {
      bucket.write(Setting.ENCRYPTION, encryption);
    }
  }

  private static Optional<byte[]> document(Setting setting, String element, String value) {
    return Optional.of(XmlWriter.document(setting.root).text(element, value).bytes());
  }

  /** Whether the bucket's quota has a lower limit than this one. */
  boolean isRaisedBy(byte[] quota) {
    return bucket
        .document(Setting.QUOTA)
        .filter(
            present ->
                Stream.of("Bytes", "Objects")
                    .anyMatch(name -> limit(present, name) < limit(quota, name)))
        .isPresent();
  }

  private static long limit(byte[] quota, String name) {
    return XmlElement.parse(quota, BucketSettings.QUOTA_ROOT)
        .childText(name)
        .filter(text -> text.matches("[0-9]{1,18}"))
        .map(Long::parseLong)
        .orElse(Long.MAX_VALUE);
  }

  void addTags(Map<String, String> tags) {
    attempt(Setting.TAGS, () -> bucket.addTags(tags));
  }

  void merge(Setting setting, byte[] document) {
    var merge = SettingMerge.of(bucket, setting, Optional.of(document));
    if (admits(merge)) {
      attempt(setting, () -> write(merge));
    }
  }

  /** A bucket that keeps its own policy keeps its public access block too. */
  void mergeAccess(Optional<byte[]> policy, Optional<byte[]> block) {
    var ofPolicy = policy.map(_ -> SettingMerge.of(bucket, Setting.POLICY, policy));
    if (ofPolicy.isPresent() && !admits(ofPolicy.get())) {
      return;
    }
    boolean unblocks = block.isEmpty() && policy.filter(PublicGrants::areIn).isPresent();
    if (block.isPresent() || unblocks) {
      var ofBlock = SettingMerge.of(bucket, Setting.PUBLIC_ACCESS, block);
      var changed = ofPolicy.filter(merge -> !merge.isSettled());
      if (!mayBePublic && (changed.isPresent() || !ofBlock.isSettled()) && wouldBePublic(policy)) {
        keepPrivate(changed.flatMap(SettingMerge::wanted));
        return;
      }
      if (admits(ofBlock)) {
        attempt(Setting.PUBLIC_ACCESS, () -> write(ofBlock));
        if (unblocks) {
          report.note(
              Setting.POLICY.subjectIn(bucket.name()),
              "it is public, so the bucket has no public access block");
        }
      }
    }
    ofPolicy.ifPresent(merge -> attempt(Setting.POLICY, () -> write(merge)));
  }

  private boolean wouldBePublic(Optional<byte[]> policy) {
    return policy.or(() -> bucket.document(Setting.POLICY)).filter(PublicGrants::areIn).isPresent();
  }

  /** The block stays as it is. A new policy arrives without its public grants, for its denials. */
  private void keepPrivate(Optional<byte[]> newPolicy) {
    leftBehind(
        Setting.POLICY,
        "it would make the bucket public (--public-bucket " + bucket.name() + " allows that)");
    if (newPolicy.isPresent()) {
      var rest = SettingMerge.of(bucket, Setting.POLICY, PublicGrants.removedFrom(newPolicy.get()));
      attempt(Setting.POLICY, () -> write(rest));
    }
  }

  /** Never over other rules, whose consumers would silently get no more events. */
  void addNotifications(NotificationConfiguration carried) {
    var setting = Setting.NOTIFICATION;
    var present = bucket.present(setting).xml(setting).map(NotificationConfiguration::of);
    if (present.isEmpty()) {
      attempt(setting, () -> bucket.write(setting, Optional.of(carried.xml())));
    } else if (!NotificationRules.same(present.get(), carried)) {
      leftBehind(setting, "the target has other rules, and keeps them");
    }
  }

  private boolean admits(SettingMerge merge) {
    var conflict = overwrites ? Optional.<String>empty() : merge.conflict(origin);
    conflict.ifPresent(
        reason -> leftBehind(merge.setting(), reason + " (--overwrite copies the source's)"));
    return conflict.isEmpty();
  }

  private void write(SettingMerge merge) {
    if (!merge.isSettled()) {
      bucket.write(merge.setting(), merge.wanted());
    }
    bucket.recordImported(merge.setting());
  }

  private void attempt(Setting setting, Runnable requests) {
    if (isDryRun) {
      return;
    }
    try {
      requests.run();
    } catch (SideFailure failed) {
      if (failed.isGeneral() || failed.remote().isPassing()) {
        throw failed;
      }
      leftBehind(setting, Reason.of(failed));
    }
  }

  private void leftBehind(Setting setting, String reason) {
    report.leftBehind(setting.subjectIn(bucket.name()), reason);
  }
}
