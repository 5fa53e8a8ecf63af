package coffer.rig.check;

import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import java.util.List;

/**
 * The check of objects that have their row after a recovery, but not their bytes. A write is
 * acknowledged with two copies, and both may have been on the lost nodes; an older one had three.
 */
public final class LostValues {
  private LostValues() {}

  /**
   * @param unreadable for each such object, the HEAD that found it
   */
  public static Finding check(
      List<Operation> operations, List<Operation> unreadable, List<Recovery> recoveries) {
    var name = "a recovery loses the bytes of recent writes only";
    if (recoveries.isEmpty()) {
      return Finding.notChecked(name, "no quorum was lost");
    }
    return Finding.of(
        name,
        unreadable.size() + " objects could not be read and were deleted",
        unreadable.stream()
            .filter(head -> recoveries.stream().noneMatch(each -> excuses(each, head, operations)))
            .map(Operation::toString)
            .toList());
  }

  private static boolean excuses(Recovery recovery, Operation head, List<Operation> operations) {
    var bucket = head.subject().bucket();
    return recovery.concerns(bucket)
        && head.outcome() instanceof Outcome.Found(var value, _)
        && operations.stream()
            .filter(op -> op.kind() != OperationKind.RENAME && op.written() == value)
            .anyMatch(
                op -> op.returned() >= recovery.copiedUntil() && op.invoked() <= recovery.lostAt());
  }
}
