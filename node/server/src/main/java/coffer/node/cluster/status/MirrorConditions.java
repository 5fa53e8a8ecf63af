package coffer.node.cluster.status;

import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.runtime.Count;
import java.util.stream.Stream;

/** The conditions of a standalone node's mirrors. They name no paths, like all others. Pure. */
final class MirrorConditions {
  private MirrorConditions() {}

  static Stream<HealthCondition> of(MirrorStatus mirrors) {
    if (mirrors.diverged()) {
      return ConditionKind.HISTORIES_DIVERGED.of(
          1, "A drive has writes that the running node lacks. Nothing is written or deleted.");
    }
    int current = mirrors.current().size();
    var missing =
        ConditionKind.MIRRORS_MISSING.of(
            Math.max(0, mirrors.wanted() - current),
            "Keys, log and index have %s, and should have %d."
                .formatted(Count.of(current, "current mirror"), mirrors.wanted()));
    var kind =
        mirrors.dataFolderCurrent()
            ? ConditionKind.DATA_FOLDER_RESTORED
            : ConditionKind.RUNNING_FROM_MIRROR;
    var summary =
        mirrors.dataFolderCurrent()
            ? "The data folder is current again; the node still runs from a mirror."
            : "The node runs from a mirror, because its data folder is lost or outdated.";
    return Stream.concat(missing, kind.of(mirrors.fromMirror() ? 1 : 0, summary));
  }
}
