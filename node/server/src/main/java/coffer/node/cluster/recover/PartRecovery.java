package coffer.node.cluster.recover;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.folder.part.Flaw;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.log.standalone.StandaloneLogs;
import coffer.node.peer.placement.Scope;
import coffer.stage.Reason;
import java.io.IOException;
import java.util.List;

/**
 * The recovery of a stopped node that has lost a part of its data folder for good, or has only an
 * older copy of it: with the operator's consent, what is left becomes the store. Nothing is
 * deleted.
 */
final class PartRecovery {
  private PartRecovery() {}

  /**
   * @param parts of the locked folder, with its root key
   * @throws StartException with the reason why the folder was left as it is
   */
  static void run(
      DataFolder folder, String zone, StoreParts parts, List<Flaw> flaws, Operator operator) {
    flaws.forEach(flaw -> operator.tell(flaw.text(folder.path())));
    operator.tell("");
    operator.tell("The recovery lets the node start with what is left. What may be lost:");
    flaws.forEach(flaw -> operator.tell("  " + loss(flaw.part())));
    operator.tell(
        "If the right folder can be put back, or there is a recent backup, use that instead.");
    operator.requireConsent();
    try {
      if (isMissing(Part.LOG, flaws)) {
        StandaloneLogs.formMissing(
            Part.LOG.in(folder.path()),
            List.of(new Scope.Region().id(), new Scope.Zone(zone).id()));
      }
      parts.accept(flaws);
    } catch (IOException failed) {
      throw new StartException("cannot write to " + folder.path() + ": " + Reason.of(failed));
    }
    operator.tell("coffer: recovered. Start the node, and run coffer check --deep");
  }

  /**
   * Refuses what no consent makes good.
   *
   * @param member whether the node belongs to a cluster
   */
  static void requireRecoverable(StoreParts parts, List<Flaw> flaws, boolean member) {
    String obstacle;
    if (flaws.stream().anyMatch(Flaw.Foreign.class::isInstance)) {
      obstacle = "First move away the folders that belong to another node";
    } else if (isMissing(Part.KEYS, flaws)) {
      obstacle = "Nothing can be read without the keys: put them back from your copy";
    } else if (member && flaws.stream().anyMatch(flaw -> flaw.part() == Part.LOG)) {
      obstacle =
          "A node of a cluster must not vote with a log that may lack entries. Start it while the"
              + " others have a quorum, or run coffer recover on a node that is intact";
    } else if (isMissing(Part.LOG, flaws) && isMissing(Part.INDEX, flaws)) {
      obstacle = "Without both, the blobs cannot be matched to objects: restore a backup";
    } else {
      return;
    }
    throw new StartException(parts.text(flaws) + ". " + obstacle + "; nothing was changed");
  }

  private static boolean isMissing(Part part, List<Flaw> flaws) {
    return flaws.stream().anyMatch(flaw -> flaw.part() == part && flaw instanceof Flaw.Missing);
  }

  private static String loss(Part part) {
    return switch (part) {
      case KEYS -> "the later part of the audit log, and changes of the root credentials";
      case LOG ->
          "changes since the index was last flushed, of which there are none after a graceful"
              + " shutdown; the blobs of such objects go to the quarantine";
      case INDEX -> "nothing if the log reaches back to the index; if not, the node will not start";
      case CHUNKS -> "every object above 16 KiB whose blob is not there; coffer check lists them";
    };
  }
}
