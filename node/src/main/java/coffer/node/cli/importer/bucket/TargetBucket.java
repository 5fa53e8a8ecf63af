package coffer.node.cli.importer.bucket;

import coffer.node.cli.importer.side.Listings;
import coffer.node.cli.importer.side.Side;
import coffer.node.cli.importer.side.SideFailure;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.net.URI;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A bucket in the target, before its objects are copied. A tag names the source that it was filled
 * from, so that a run never mixes two stores, or deletes by the listing of another, by mistake.
 */
public final class TargetBucket {
  static final String SOURCE_TAG = "coffer:imported-from";

  private final Side target;
  private final String name;
  private final Optional<Map<String, String>> tags;

  private TargetBucket(Side target, String name, Optional<Map<String, String>> tags) {
    this.target = target;
    this.name = name;
    this.tags = tags;
  }

  /** Looks the bucket up; changes nothing. */
  public static TargetBucket find(Side target, String name) {
    try {
      var tags =
          target
              .find("GET", "/" + name, Setting.TAGS.query())
              .map(answer -> tagsIn(answer.xml(Setting.TAGS.root)));
      return new TargetBucket(target, name, Optional.of(tags.orElse(Map.of())));
    } catch (SideFailure failed) {
      if (failed.remote().code().equals("NoSuchBucket")) {
        return new TargetBucket(target, name, Optional.empty());
      }
      throw failed;
    }
  }

  static Map<String, String> tagsIn(XmlElement tagging) {
    var tags = new LinkedHashMap<String, String>();
    for (var set : tagging.children("TagSet")) {
      for (var tag : set.children("Tag")) {
        tags.put(tag.childText("Key").orElse(""), tag.childText("Value").orElse(""));
      }
    }
    return tags;
  }

  /** The value of the tag for a source, in the characters that tags may have. */
  public static String origin(URI source) {
    return (source.getHost() + (source.getPort() < 0 ? "" : ":" + source.getPort()))
        .replaceAll("[\\[\\]%]", "");
  }

  public boolean exists() {
    return tags.isPresent();
  }

  Map<String, String> tags() {
    return tags.orElse(Map.of());
  }

  /** Why a run must not write to it unless told so; empty if it is new, empty or this source's. */
  public Optional<String> conflict(Optional<String> origin) {
    var marked = Optional.ofNullable(tags().get(SOURCE_TAG));
    boolean own = marked.isPresent() && (origin.isEmpty() || origin.equals(marked));
    if (!exists() || own || Listings.ofTarget(target, name).peek().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the target has a bucket of this name with objects"
            + marked.map(other -> " from " + other).orElse("")
            + "; --merge imports into it");
  }

  /** Creates the bucket with what its objects need: versioning, Object Lock and encryption. */
  public TargetBucket prepare(
      Settings settings, Optional<String> origin, Optional<byte[]> encryption) {
    var path = "/" + name;
    if (!exists()) {
      try {
        target.send("PUT", path, Map.of());
      } catch (SideFailure failed) {
        if (!failed.remote().code().equals("BucketAlreadyOwnedByYou")) {
          throw failed;
        }
      }
    }
    var marked = new LinkedHashMap<>(tags());
    origin.ifPresent(value -> marked.put(SOURCE_TAG, value));
    if (!marked.equals(tags())) {
      target.put(path, Setting.TAGS.query(), new TagSet(marked).xml());
    }
    var present = present(Setting.VERSIONING, Setting.LOCK, Setting.ENCRYPTION);
    settings
        .versioning()
        .filter(status -> !present.isLocked() && !present.versioning().equals(Optional.of(status)))
        .ifPresent(status -> put(Setting.VERSIONING, "Status", status));
    if (settings.isLocked() && !present.isLocked()) {
      put(Setting.LOCK, "ObjectLockEnabled", "Enabled");
    }
    // A KMS key that the operator has chosen stays.
    if (encryption.isPresent() && BucketSettings.kmsDefault(present).isEmpty()) {
      target.put(path, Setting.ENCRYPTION.query(), encryption.get());
    }
    return new TargetBucket(target, name, Optional.of(marked));
  }

  private void put(Setting setting, String element, String value) {
    target.put(
        "/" + name, setting.query(), XmlWriter.document(setting.root).text(element, value).bytes());
  }

  /** Those of the settings that the bucket has now. */
  Settings present(Setting... asked) {
    var documents = new EnumMap<Setting, byte[]>(Setting.class);
    for (var setting : asked) {
      target
          .find("GET", "/" + name, setting.query())
          .ifPresent(found -> documents.put(setting, found.body()));
    }
    return new Settings(name, documents, false);
  }
}
