package coffer.node.importer.policy;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What the translation of one policy could not keep. */
final class Findings {
  final Set<String> notes = new LinkedHashSet<>();
  final Set<String> leftOut = new TreeSet<>();
  final Set<String> losses = new LinkedHashSet<>();
  private boolean denialLost;

  /** Records a statement that cannot be kept; an Allow is dropped as a whole, which is safe. */
  void lost(boolean allow, String reason) {
    denialLost |= !allow;
    losses.add((allow ? "an Allow is left out: " : "a Deny cannot be enforced: ") + reason);
  }

  /** Records a reason to store nothing of the policy. */
  void unusable(String reason) {
    denialLost = true;
    losses.add(reason);
  }

  /** Records an action that Coffer does not have. */
  void absent(boolean allow, String action) {
    if (allow) {
      leftOut.add(action);
    } else if (MinioActions.isAbsent(action)) {
      notes.add("the denial of " + action + " is not needed: the import allows nothing like it");
    } else {
      lost(false, "the action " + action + " is not known");
    }
  }

  boolean denialLost() {
    return denialLost;
  }

  Translation ofBucket(Optional<String> document) {
    var all = new ArrayList<>(losses);
    if (!leftOut.isEmpty()) {
      all.add("these actions are left out: " + String.join(", ", leftOut));
    }
    all.addAll(notes);
    return new Translation(denialLost ? Optional.empty() : document, all, losses.isEmpty());
  }

  IdentityTranslation ofIdentity(List<Statement> statements) {
    return new IdentityTranslation(
        new Statements(denialLost ? List.of() : statements),
        List.copyOf(notes),
        List.copyOf(leftOut),
        List.copyOf(losses));
  }
}
