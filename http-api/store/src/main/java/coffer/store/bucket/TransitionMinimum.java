package coffer.store.bucket;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Optional;

/**
 * The minimum object size for transitions, which clients set together with a lifecycle
 * configuration and expect to read back. It has no effect, because Coffer does not support
 * transitions. It is stored after the configuration's XML as a processing instruction, which the
 * parsers of all releases ignore.
 */
public enum TransitionMinimum {
  /** The default, which is not stored. */
  ALL_128K("all_storage_classes_128K"),
  BY_CLASS("varies_by_storage_class");

  /** The name of the request and response header. */
  public static final String HEADER = "x-amz-transition-default-minimum-object-size";

  private static final String KEPT = "\n<?coffer " + HEADER + "=\"" + BY_CLASS.wireName + "\"?>";

  private final String wireName;

  TransitionMinimum(String wireName) {
    this.wireName = wireName;
  }

  /** The value in headers. */
  public String wireName() {
    return wireName;
  }

  /** Parses the header; fails with InvalidRequest. */
  public static TransitionMinimum of(Optional<String> header) {
    if (header.isEmpty()) {
      return ALL_128K;
    }
    for (var value : values()) {
      if (value.wireName.equals(header.get())) {
        return value;
      }
    }
    throw new StoreException(
        Failure.INVALID_REQUEST,
        "Invalid TransitionDefaultMinimumObjectSize found: " + header.get());
  }

  /** Returns the value stored with a configuration. */
  public static TransitionMinimum storedIn(String lifecycle) {
    return lifecycle.endsWith(KEPT) ? BY_CLASS : ALL_128K;
  }

  /** Returns the configuration with this value appended. */
  public String appendTo(String xml) {
    return this == BY_CLASS ? xml + KEPT : xml;
  }

  /** Returns the configuration without the appended value, as submitted. */
  public static String removeFrom(String lifecycle) {
    return lifecycle.endsWith(KEPT)
        ? lifecycle.substring(0, lifecycle.length() - KEPT.length())
        : lifecycle;
  }
}
