package coffer.store.bucket;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The lifecycle configuration of a bucket: the expiration of objects and noncurrent versions, and
 * the abortion of incomplete uploads. See the AWS page "Lifecycle configuration elements".
 * Transitions fail with NotImplemented.
 */
public record LifecycleConfiguration(List<Rule> rules) {
  private static final String ROOT = "LifecycleConfiguration";
  private static final int RULES_MAX = 1000;
  private static final int ID_CHARS_MAX = 255;
  private static final int NEWER_VERSIONS_MAX = 100;
  private static final Set<String> NOT_IMPLEMENTED =
      Set.of("Transition", "NoncurrentVersionTransition");

  /**
   * A lifecycle rule with at least one action.
   *
   * @param id the ID of the rule; may be empty
   * @param prefix the prefix of the keys that it applies to; empty for all
   * @param tags the tags that objects must have
   * @param sizeGreaterThan applies to objects larger than this, in bytes
   * @param sizeLessThan applies to objects smaller than this, in bytes
   * @param expirationDays days from the last modification to the expiration, at least 1
   * @param expirationDate the expiration date, midnight UTC
   * @param deleteMarkers whether to remove expired delete markers, which have no noncurrent
   *     versions
   * @param older the expiration of noncurrent versions
   * @param abortDays days from the initiation of an upload to its abortion, at least 1
   */
  public record Rule(
      String id,
      boolean enabled,
      String prefix,
      Map<String, String> tags,
      OptionalLong sizeGreaterThan,
      OptionalLong sizeLessThan,
      OptionalInt expirationDays,
      Optional<Instant> expirationDate,
      boolean deleteMarkers,
      Optional<OlderVersions> older,
      OptionalInt abortDays) {}

  /**
   * The expiration of noncurrent versions, including delete markers.
   *
   * @param days days since the version became noncurrent, at least 1
   * @param newerKept number of the newest noncurrent versions of each key to retain
   */
  public record OlderVersions(int days, int newerKept) {}

  public LifecycleConfiguration {
    rules = List.copyOf(rules);
  }

  /**
   * Adds IDs to rules without one, as AWS does. Fails like {@link #parse}.
   *
   * @param ids generates unique IDs
   */
  public static String withIds(String xml, Supplier<String> ids) {
    if (parse(xml).rules().stream().noneMatch(rule -> rule.id().isEmpty())) {
      return xml;
    }
    var named = XmlWriter.document(ROOT);
    for (var rule : XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), ROOT).children("Rule")) {
      named.open("Rule");
      named.text("ID", rule.childText("ID").filter(id -> !id.isEmpty()).orElseGet(ids));
      rule.children().stream().filter(child -> !child.name().equals("ID")).forEach(named::element);
      named.close();
    }
    return new String(named.bytes(), StandardCharsets.UTF_8);
  }

  /** Returns a stored configuration with all its rules disabled. */
  public static String disabled(String xml) {
    var changed = XmlWriter.document(ROOT);
    for (var rule : storedRules(xml)) {
      changed.open("Rule");
      for (var child : rule.children()) {
        if (child.name().equals("Status")) {
          changed.text("Status", "Disabled");
        } else {
          changed.element(child);
        }
      }
      changed.close();
    }
    return TransitionMinimum.storedIn(xml)
        .appendTo(new String(changed.bytes(), StandardCharsets.UTF_8));
  }

  /** Whether a stored configuration has a rule that is enabled. */
  public static boolean anyEnabled(String xml) {
    return storedRules(xml).stream()
        .anyMatch(rule -> rule.childText("Status").orElse("").strip().equals("Enabled"));
  }

  private static List<XmlElement> storedRules(String xml) {
    return XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), ROOT).children("Rule");
  }

  /**
   * Parses a stored configuration, which may be older than the current validation by {@code
   * LifecycleRequest}. Fails with a StoreException of status 4xx or 501.
   */
  public static LifecycleConfiguration parse(String xml) {
    var root = XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), ROOT);
    var elements = root.children("Rule");
    if (elements.isEmpty() || elements.size() > RULES_MAX) {
      throw malformed();
    }
    var rules = new ArrayList<Rule>();
    var ids = new HashSet<String>();
    for (var element : elements) {
      var rule = rule(element);
      if (!rule.id().isEmpty() && !ids.add(rule.id())) {
        throw invalid("Rule ID must be unique. Found same ID for more than one rule");
      }
      rules.add(rule);
    }
    return new LifecycleConfiguration(rules);
  }

  private static Rule rule(XmlElement rule) {
    for (var child : rule.children()) {
      if (NOT_IMPLEMENTED.contains(child.name())) {
        throw notImplemented("Lifecycle " + child.name());
      }
    }
    var id = rule.childText("ID").orElse("");
    if (id.length() > ID_CHARS_MAX) {
      throw invalid("ID length should not exceed allowed limit of 255");
    }
    boolean enabled =
        switch (rule.childText("Status").orElse("").strip()) {
          case "Enabled" -> true;
          case "Disabled" -> false;
          default -> throw malformed();
        };
    var filter = filter(rule);
    var tags = tags(filter);
    var expiration = rule.child("Expiration");
    var abort = rule.child("AbortIncompleteMultipartUpload");
    var older = rule.child("NoncurrentVersionExpiration").map(LifecycleConfiguration::older);
    if (expiration.isEmpty() && abort.isEmpty() && older.isEmpty()) {
      throw invalid("At least one action needs to be specified in a rule");
    }
    var days = expiration.flatMap(e -> e.childText("Days"));
    var date = expiration.flatMap(e -> e.childText("Date"));
    var markers = expiration.flatMap(e -> e.childText("ExpiredObjectDeleteMarker"));
    if (!tags.isEmpty() && (abort.isPresent() || markers.isPresent())) {
      throw invalid("This action is not supported with Tag-based filters");
    }
    if (expiration.isPresent()
        && Stream.of(days, date, markers).filter(Optional::isPresent).count() != 1) {
      throw malformed();
    }
    var abortDays =
        abort.map(a -> a.childText("DaysAfterInitiation").orElseThrow(() -> malformed()));
    return new Rule(
        id,
        enabled,
        filter.childText("Prefix").orElse(""),
        tags,
        bytes(filter, "ObjectSizeGreaterThan"),
        bytes(filter, "ObjectSizeLessThan"),
        days(days),
        date.map(LifecycleConfiguration::midnight),
        markers.filter(text -> text.strip().equals("true")).isPresent(),
        older,
        days(abortDays));
  }

  private static OlderVersions older(XmlElement action) {
    var days = days(action.childText("NoncurrentDays"));
    var kept = days(action.childText("NewerNoncurrentVersions"));
    if (days.isEmpty()) {
      throw malformed();
    }
    if (kept.orElse(0) > NEWER_VERSIONS_MAX) {
      throw invalid("'NewerNoncurrentVersions' must be between 1 and 100");
    }
    return new OlderVersions(days.getAsInt(), kept.orElse(0));
  }

  /**
   * The element with the filter conditions: Filter, its child And, or the rule itself in the
   * deprecated form.
   */
  private static XmlElement filter(XmlElement rule) {
    var filter = rule.child("Filter");
    if (filter.isPresent() && rule.child("Prefix").isPresent()) {
      throw malformed();
    }
    if (filter.isEmpty() && rule.child("Prefix").isEmpty()) {
      throw malformed();
    }
    var and = filter.flatMap(element -> element.child("And"));
    if (and.isEmpty() && filter.isPresent() && filter.get().children().size() > 1) {
      throw malformed();
    }
    return and.or(() -> filter).orElse(rule);
  }

  private static Map<String, String> tags(XmlElement filter) {
    var tags = new LinkedHashMap<String, String>();
    for (var tag : filter.children("Tag")) {
      var key = tag.childText("Key").orElseThrow(() -> malformed());
      if (tags.put(key, tag.childText("Value").orElseThrow(() -> malformed())) != null) {
        throw invalid("Duplicate Tag Keys are not allowed.");
      }
    }
    return tags;
  }

  private static OptionalLong bytes(XmlElement filter, String name) {
    var text = filter.childText(name);
    if (text.isEmpty()) {
      return OptionalLong.empty();
    }
    try {
      long value = Long.parseLong(text.get().strip());
      if (value >= 0) {
        return OptionalLong.of(value);
      }
    } catch (NumberFormatException none) {
      throw malformed();
    }
    throw invalid("'" + name + "' must not be negative");
  }

  private static OptionalInt days(Optional<String> text) {
    if (text.isEmpty()) {
      return OptionalInt.empty();
    }
    try {
      int value = Integer.parseInt(text.get().strip());
      if (value >= 1) {
        return OptionalInt.of(value);
      }
    } catch (NumberFormatException none) {
      throw malformed();
    }
    throw invalid("'Days' in a lifecycle action must be a positive integer");
  }

  /** Parses a date; fails with MalformedXML, and with InvalidArgument unless it is midnight. */
  public static Instant midnight(String text) {
    Instant date;
    try {
      date =
          text.contains("T")
              ? OffsetDateTime.parse(text.strip()).toInstant()
              : LocalDate.parse(text.strip()).atStartOfDay(ZoneOffset.UTC).toInstant();
    } catch (DateTimeParseException none) {
      throw malformed();
    }
    if (!date.equals(date.truncatedTo(ChronoUnit.DAYS))) {
      throw invalid("'Date' must be at midnight GMT");
    }
    return date;
  }

  private static StoreException malformed() {
    return new StoreException(Failure.MALFORMED_DOCUMENT);
  }

  private static StoreException invalid(String message) {
    return new StoreException(Failure.INVALID_ARGUMENT, message);
  }

  private static StoreException notImplemented(String feature) {
    return new StoreException(Failure.NOT_SUPPORTED, "This bucket does not support " + feature);
  }
}
