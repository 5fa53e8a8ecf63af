package coffer.http.declared;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the store remembers of a declaration, in order to tell a change of the declaration from a
 * change through the API.
 *
 * @param accepted the fingerprint of the last declaration that was applied without a refusal
 * @param id that of the key, queue or bucket; empty until it is known
 * @param settings by name
 */
record Applied(String accepted, Origin origin, String id, Map<String, Agreement> settings) {
  static final Applied NOTHING = new Applied("", Origin.FOUND, "", Map.of());

  /** Who has created the key, queue or bucket. */
  enum Origin {
    /** A node has begun to create it. */
    CREATING,
    CREATED,
    /** It was created through the API. */
    FOUND
  }

  /**
   * The fingerprints of a setting when declaration and store last agreed. They can differ, since
   * the store completes some documents.
   *
   * @param declared empty if the setting has never been declared, or {@link #REMOVED}
   */
  record Agreement(String declared, String stored) {
    /**
     * Stands for the fingerprint of a setting that was removed from the declaration. It is not
     * empty, so that a node that restarts with its old file does not bring the setting back.
     */
    static final String REMOVED = "removed";

    boolean isDeclared() {
      return !declared.isEmpty() && !declared.equals(REMOVED);
    }
  }

  Applied {
    settings = Map.copyOf(settings);
  }

  Applied creating(String newId) {
    return new Applied(accepted, Origin.CREATING, newId, Map.of());
  }

  /** Returns what is known of that which has the name now. */
  Applied about(Resources.Found found) {
    if (origin == Origin.CREATING && (id.isEmpty() || id.equals(found.id()))) {
      var initial = new HashMap<String, Agreement>();
      for (var setting : found.settings().keySet()) {
        initial.put(setting, new Agreement("", found.fingerprint(setting)));
      }
      return new Applied(accepted, Origin.CREATED, found.id(), initial);
    }
    return id.equals(found.id()) ? this : new Applied(accepted, Origin.FOUND, found.id(), Map.of());
  }

  Optional<Agreement> agreement(String setting) {
    return Optional.ofNullable(settings.get(setting))
        .or(
            () ->
                origin == Origin.CREATED
                    ? Optional.of(new Agreement("", Comparables.fingerprint("")))
                    : Optional.empty());
  }

  Applied with(String setting, Agreement agreement) {
    var changed = new HashMap<>(settings);
    changed.put(setting, agreement);
    return new Applied(accepted, origin, id, changed);
  }

  Applied accepting(Declaration declared) {
    return new Applied(declared.fingerprint(), origin, id, settings);
  }

  boolean accepts(Declaration declared) {
    return accepted.equals(declared.fingerprint());
  }
}
