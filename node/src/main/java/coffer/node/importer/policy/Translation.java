package coffer.node.importer.policy;

import java.util.List;
import java.util.Optional;

/**
 * A bucket policy of another store as Coffer accepts it.
 *
 * @param document empty if nothing can be stored safely, or nothing is left
 * @param notes what was changed or left out, and why
 * @param faithful whether no denial and no condition was lost
 */
public record Translation(Optional<String> document, List<String> notes, boolean faithful) {
  public Translation {
    notes = List.copyOf(notes);
  }
}
