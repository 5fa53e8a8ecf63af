package coffer.node.importer.bucket;

import coffer.node.client.Answer;
import coffer.node.client.listing.Version;
import coffer.node.config.StartException;
import coffer.node.importer.report.Report;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bucket in the target. A tag names the sources that it was filled from, so that a run never
 * mixes two stores, or deletes by the listing of another, by mistake.
 */
public final class TargetBucket {
  static final String SOURCE_TAG = "coffer:imported-from";

  /** Has {@code SUBRESOURCE=DIGEST} for each setting, as the last import left it. */
  static final String SETTINGS_TAG = "coffer:imported-settings";

  /** Stands among the sources for the objects that the bucket had before its first import. */
  private static final String CLIENTS = "@clients";

  private static final int TAG_CHARS_MAX = 256;

  private final Side target;
  private final String name;
  private final boolean isNew;
  private Optional<Map<String, String>> tags;

  private TargetBucket(Side target, String name, Optional<Map<String, String>> tags) {
    this.target = target;
    this.name = name;
    this.tags = tags;
    isNew = tags.isEmpty();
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

  String name() {
    return name;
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
    return words(SOURCE_TAG);
  }

  private List<String> words(String tag) {
    return Optional.ofNullable(tags().get(tag))
        .map(text -> List.of(text.split(" ")))
        .orElse(List.of());
  }

  /** A source that has moved looks like a second one. */
  public void noteOtherSources(String origin, Report report) {
    for (var other : sources()) {
      if (!other.equals(origin) && !other.equals(CLIENTS)) {
        report.note(
            "bucket " + name,
            "it was also filled from "
                + other
                + "; if that is this source, pass --source-name "
                + other
                + ", or its deletions are missed");
      }
    }
  }

  /**
   * Whether clients or other sources have objects in it. May list all of it, since the tag misses
   * later clients, and what release 0.3.0 merged.
   */
  boolean isShared(Optional<String> origin) {
    if (isNew) {
      return false;
    }
    if (sources().size() > 1) {
      return true;
    }
    return Stream.generate(Listings.ofTarget(target, name)::next)
        .takeWhile(Optional::isPresent)
        .flatMap(key -> key.orElseThrow().versions().stream())
        .anyMatch(version -> !version.isMarker() && isOfOthers(version, origin));
  }

  private static boolean isOfOthers(Version object, Optional<String> origin) {
    return object.sourceId().isEmpty()
        || object
            .source()
            .flatMap(from -> origin.filter(own -> !own.equals(from.name())))
            .isPresent();
  }

  Optional<String> importedDigest(Setting setting) {
    var prefix = setting.subresource + "=";
    return words(SETTINGS_TAG).stream()
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()))
        .findFirst();
  }

  /** Records the present setting as an import's, if there is room for the tag. */
  void recordImported(Setting setting) {
    if (tags().size() < TagSet.OF_BUCKET_MAX || tags().containsKey(SETTINGS_TAG)) {
      var prefix = setting.subresource + "=";
      var others = words(SETTINGS_TAG).stream().filter(word -> !word.startsWith(prefix));
      var own = Stream.of(prefix + SettingMerge.digest(setting, document(setting)));
      addTags(
          Map.of(
              SETTINGS_TAG, Stream.concat(others, own).sorted().collect(Collectors.joining(" "))));
    }
  }

  void addTags(Map<String, String> added) {
    if (!tags().entrySet().containsAll(added.entrySet())) {
      // Others may have tagged it during a long run.
      var all = new LinkedHashMap<>(find(target, name).tags());
      all.putAll(added);
      write(Setting.TAGS, Optional.of(new TagSet(all).xml()));
      tags = Optional.of(all);
    }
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

  /** Creates the bucket if need be, and records the source. */
  void create(Optional<String> origin) {
    if (!exists()) {
      try {
        target.send("PUT", "/" + name, Map.of());
      } catch (SideFailure failed) {
        if (!failed.remote().code().equals("BucketAlreadyOwnedByYou")) {
          throw failed;
        }
      }
    }
    origin.ifPresent(source -> addTags(Map.of(SOURCE_TAG, tagWith(source))));
    tags = Optional.of(tags());
  }

  /** Sets a setting, or removes it. */
  void write(Setting setting, Optional<byte[]> document) {
    document.ifPresentOrElse(
        bytes -> target.put("/" + name, setting.query(), bytes),
        () -> target.send("DELETE", "/" + name, setting.query()));
  }

  Optional<byte[]> document(Setting setting) {
    return exists()
        ? target.find("GET", "/" + name, setting.query()).map(Answer::body)
        : Optional.empty();
  }

  /** Those of the settings that the bucket has now. */
  Settings present(Setting... asked) {
    var documents = new EnumMap<Setting, byte[]>(Setting.class);
    for (var setting : asked) {
      document(setting).ifPresent(found -> documents.put(setting, found));
    }
    return new Settings(name, documents, false);
  }
}
