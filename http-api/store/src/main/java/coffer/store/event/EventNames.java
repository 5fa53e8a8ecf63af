package coffer.store.event;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/** The names by which rules and listeners choose events, in AWS's and in MinIO's dialect. */
public final class EventNames {
  /** The names of MinIO's own that a rule may use. */
  private static final Set<EventType> RENAMED =
      Set.of(
          EventType.PUT_TAGS,
          EventType.DELETE_TAGS,
          EventType.PUT_RETENTION,
          EventType.PUT_LEGAL_HOLD);

  private EventNames() {}

  /** AWS's name, with {@code s3:}. */
  public static String ofAws(EventType type) {
    return "s3:" + type.eventName();
  }

  /** MinIO's name; AWS's if it has none. To MinIO an expiry is a deletion like any other. */
  public static String ofMinio(EventType type) {
    return switch (type) {
      case PUT_TAGS -> "s3:ObjectCreated:PutTagging";
      case DELETE_TAGS -> "s3:ObjectCreated:DeleteTagging";
      case PUT_RETENTION -> "s3:ObjectCreated:PutRetention";
      case PUT_LEGAL_HOLD -> "s3:ObjectCreated:PutLegalHold";
      case EXPIRATION -> ofAws(EventType.DELETE);
      case EXPIRATION_MARKER -> ofAws(EventType.DELETE_MARKER);
      default -> ofAws(type);
    };
  }

  /**
   * The events that a name in a rule selects; none if the store has no such events. A family such
   * as {@code s3:ObjectCreated:*} has the members that it has on AWS.
   */
  public static Set<EventType> inRule(String name) {
    return types(
        type ->
            covers(name, ofAws(type)) || (RENAMED.contains(type) && name.equals(ofMinio(type))));
  }

  /** The events that a name selects on MinIO, where {@code s3:ObjectCreated:*} includes tagging. */
  public static Set<EventType> inMinio(String name) {
    return types(type -> covers(name, ofAws(type)) || covers(name, ofMinio(type)));
  }

  /** Whether a rule selects events by a name that only Coffer or MinIO has. */
  public static boolean isBeyondAws(String name) {
    return covers(name, ofAws(EventType.PUT_LEGAL_HOLD))
        || RENAMED.stream().map(EventNames::ofMinio).anyMatch(name::equals);
  }

  private static boolean covers(String asked, String name) {
    return asked.equals(name) || asked.equals(name.substring(0, name.lastIndexOf(':')) + ":*");
  }

  private static Set<EventType> types(Predicate<EventType> selected) {
    var types = EnumSet.complementOf(EnumSet.of(EventType.TEST));
    types.removeIf(selected.negate());
    return types;
  }
}
