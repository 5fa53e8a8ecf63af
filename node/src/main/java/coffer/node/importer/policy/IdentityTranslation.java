package coffer.node.importer.policy;

import java.util.List;

/**
 * A policy of MinIO's users as Coffer accepts it.
 *
 * @param statements none if a denial was lost
 * @param notes differences that do no harm
 * @param leftOut allowed actions that do not exist here
 * @param losses why denials or conditions were lost
 */
public record IdentityTranslation(
    Statements statements, List<String> notes, List<String> leftOut, List<String> losses) {
  public IdentityTranslation {
    notes = List.copyOf(notes);
    leftOut = List.copyOf(leftOut);
    losses = List.copyOf(losses);
  }

  public boolean faithful() {
    return losses.isEmpty();
  }
}
