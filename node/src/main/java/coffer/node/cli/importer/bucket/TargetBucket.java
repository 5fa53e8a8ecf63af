package coffer.node.cli.importer.bucket;

import coffer.node.cli.importer.report.Report;
import coffer.node.cli.importer.side.Listings;
import coffer.node.cli.importer.side.Side;
import coffer.node.cli.importer.side.SideFailure;
import coffer.node.config.StartException;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A bucket in the target, before its objects are copied. A tag names the sources that it was filled
 * from, so that a run never mixes two stores, or deletes by the listing of another, by mistake.
 */
public final class TargetBucket {
  static final String SOURCE_TAG = "coffer:imported-from";

  /** Stands in that tag for the objects that the bucket had before its first import. */
  private static final String CLIENTS = "@clients";

  private static final int TAG_CHARS_MAX = 256;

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

  /**
   * The target's buckets that were filled from a source, and that are not among its present ones.
   */
  public static List<String> orphans(
      Side target, String source, Set<String> present, Report report) {
    var orphans = new ArrayList<String>();
    unlessDenied(
        "the target's buckets",
        report,
        () -> {
          for (var name : Listings.buckets(target)) {
            unlessDenied(
                "bucket " + name,
                report,
                () -> {
                  if (!present.contains(name) && find(target, name).sources().contains(source)) {
                    orphans.add(name);
                  }
                });
          }
        });
    return orphans;
  }

  private static void unlessDenied(String subject, Report report, Runnable requests) {
    try {
      requests.run();
    } catch (SideFailure failed) {
      if (failed.status() != 403 || failed.isGeneral()) {
        throw failed;
      }
      report.note(
          subject, "not checked for a deletion in the source, since " + failed.getMessage());
    }
  }

  /** The names in its tag. */
  public List<String> sources() {
    return Optional.ofNullable(tags().get(SOURCE_TAG))
        .map(names -> List.of(names.split(" ")))
        .orElse(List.of());
  }

  /** Whether it was merged from several sources, or with objects of clients. */
  boolean isShared() {
    return sources().size() > 1;
  }

  private String tagWith(String source) {
    var present = tags().getOrDefault(SOURCE_TAG, CLIENTS);
    if (sources().contains(source)) {
      return present;
    }
    if (conflict(Optional.of(source)).isEmpty()) {
      return source;
    }
    if (present.length() + 1 + source.length() > TAG_CHARS_MAX) {
      throw new StartException(
          "bucket "
              + name
              + ": its tag "
              + SOURCE_TAG
              + " has no room for another source: remove those that are switched off");
    }
    return present + " " + source;
  }

  /** Why a run must not write to it unless told so; empty if it is new, empty or this source's. */
  public Optional<String> conflict(Optional<String> origin) {
    var marked = Optional.ofNullable(tags().get(SOURCE_TAG));
    boolean own = marked.isPresent() && origin.map(sources()::contains).orElse(true);
    if (!exists() || own || Listings.ofTarget(target, name).peek().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the target has a bucket of this name with objects"
            + marked.map(other -> " from " + other).orElse("")
            + "; --merge imports into it"
            + (marked.isPresent() ? ", and --source-name names a source that has moved" : ""));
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
    origin.ifPresent(value -> marked.put(SOURCE_TAG, tagWith(value)));
    var prepared = new TargetBucket(target, name, Optional.of(marked));
    if (!marked.equals(tags())) {
      target.put(path, Setting.TAGS.query(), new TagSet(marked).xml());
    }
    var present = present(Setting.VERSIONING, Setting.LOCK, Setting.ENCRYPTION);
    settings
        .versioning()
        .filter(status -> !present.isLocked() && !present.versioning().equals(Optional.of(status)))
        // Once it is suspended, the writes of others would replace their objects.
        .filter(
            status -> status.equals("Enabled") || !prepared.isShared() || !present.isVersioned())
        .ifPresent(status -> put(Setting.VERSIONING, "Status", status));
    if (settings.isLocked() && !present.isLocked()) {
      put(Setting.LOCK, "ObjectLockEnabled", "Enabled");
    }
    // A KMS key that the operator has chosen stays.
    if (encryption.isPresent() && BucketSettings.kmsDefault(present).isEmpty()) {
      target.put(path, Setting.ENCRYPTION.query(), encryption.get());
    }
    return prepared;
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
