package coffer.node.importer.bucket;

import coffer.policy.PolicyDocument;
import coffer.store.checksum.Hashes;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The three-way comparison of a bucket's setting: the source's, the target's, and the digest of
 * what the last import left there.
 *
 * @param wanted empty to remove the setting
 */
record SettingMerge(
    TargetBucket bucket, Setting setting, Optional<byte[]> wanted, Optional<byte[]> present) {
  private static final String NONE = "none";

  /**
   * The length to which digests are truncated, because one bucket tag holds those of all settings.
   */
  private static final int DIGEST_BYTES = 8;

  static SettingMerge of(TargetBucket bucket, Setting setting, Optional<byte[]> wanted) {
    return new SettingMerge(bucket, setting, wanted, bucket.document(setting));
  }

  boolean isSettled() {
    return digest(setting, wanted).equals(digest(setting, present));
  }

  /** Why the target keeps its setting, unless the user says otherwise. */
  Optional<String> conflict(Optional<String> origin) {
    if (isSettled()) {
      return Optional.empty();
    }
    if (!bucket
        .importedDigest(setting)
        .map(digest(setting, present)::equals)
        .orElseGet(this::isInitial)) {
      return Optional.of("the target keeps its own, which may have been set there");
    }
    return harmToOthers()
        .filter(_ -> bucket.isShared(origin))
        .map(harm -> harm + " the objects of clients or other sources");
  }

  /** Whether it is that of a new bucket. A block over a public policy was placed later. */
  private boolean isInitial() {
    if (setting != Setting.PUBLIC_ACCESS || present.isEmpty()) {
      return digest(setting, present).equals(NONE);
    }
    return XmlElement.parse(present.get(), setting.root).children().stream()
            .allMatch(flag -> flag.text().equals("true"))
        && bucket
            .document(Setting.POLICY)
            .filter(
                json -> PolicyDocument.parse(new String(json, StandardCharsets.UTF_8)).isPublic())
            .isEmpty();
  }

  private Optional<String> harmToOthers() {
    return switch (setting) {
      case LIFECYCLE -> Optional.of("they would also expire");
      case POLICY, PUBLIC_ACCESS -> Optional.of("it would also govern access to");
      case VERSIONING -> Optional.of("once it is suspended, writes would replace");
      default -> Optional.empty();
    };
  }

  /** Ignores the layout of XML, the use of a quota, and whether Object Lock is on. */
  static String digest(Setting setting, Optional<byte[]> document) {
    return document
        .map(
            bytes ->
                switch (setting) {
                  case POLICY -> new String(bytes, StandardCharsets.UTF_8);
                  case QUOTA -> content(XmlElement.parse(bytes, BucketSettings.QUOTA_ROOT));
                  default -> content(XmlElement.parse(bytes, setting.root));
                })
        .filter(text -> !text.isBlank())
        .map(text -> Hashes.sha256().digest(text.getBytes(StandardCharsets.UTF_8)))
        .map(hash -> HexFormat.of().formatHex(hash, 0, DIGEST_BYTES))
        .orElse(NONE);
  }

  private static String content(XmlElement element) {
    return element.children().isEmpty()
        ? element.text()
        : element.children().stream()
            .filter(
                child -> !child.name().equals("Use") && !child.name().equals("ObjectLockEnabled"))
            .map(child -> "<" + child.name() + ">" + content(child) + "</>")
            .collect(Collectors.joining());
  }
}
