package coffer.http.declared;

import java.util.Map;
import java.util.Optional;

/**
 * The keys, the queues or the buckets of the store. Calls block. They fail with a {@link Refusal},
 * or with another exception if they are worth repeating.
 */
interface Resources {
  /**
   * What has the declared name now.
   *
   * @param id differs from that of anything that has had the name before
   * @param settings in comparable form; those that are not set are empty or absent
   */
  record Found(String id, Map<String, String> settings) {
    String fingerprint(String setting) {
      return Comparables.fingerprint(settings.getOrDefault(setting, ""));
    }
  }

  Optional<Found> find(Declaration declared);

  /** Returns a declared value in the form of {@link Found#settings}. */
  String comparable(Declaration declared, Declaration.Value value);

  /**
   * Returns the text of the value that a setting returns to when it is no longer declared; empty if
   * it cannot be changed.
   */
  Optional<String> usual(Declaration declared, String setting);

  /** Creates it with default settings, and returns its id if it still lacks its {@link #name}. */
  Optional<String> create(Declaration declared);

  /** Gives the declared name to what has this id; returns false if that is gone. */
  default boolean name(Declaration declared, String id) {
    return false;
  }

  void set(Declaration declared, Declaration.Value value);
}
