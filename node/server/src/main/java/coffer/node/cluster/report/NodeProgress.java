package coffer.node.cluster.report;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a node's writes and replicas make progress; part of its {@link NodeFindings}.
 *
 * @param diskStalled whether a write to its data folder hangs
 * @param diskFailing whether writes to its data folder fail, though there is room
 * @param cutOff whether it has been {@linkplain Readiness#isCutOff cut off} for seconds
 * @param groupsBehind the groups whose leader it has not kept up with for seconds
 * @param unlinked ids of the nodes that have not both called it and answered it for seconds; absent
 *     if unknown
 * @param keyChange absent while it knows of no leader of the region
 */
public record NodeProgress(
    boolean diskStalled,
    boolean diskFailing,
    boolean cutOff,
    List<String> groupsBehind,
    @Nullable List<String> unlinked,
    @Nullable LatestKeyChange keyChange) {

  public NodeProgress {
    groupsBehind = List.copyOf(groupsBehind);
  }

  /** The progress of a node that has no peers to compare itself with. */
  public static NodeProgress ofDisk(boolean stalled, boolean failing) {
    return new NodeProgress(stalled, failing, false, List.of(), null, null);
  }

  /** Whether the node's replica of the group can help to commit an entry. */
  public boolean keepsUpWith(String group) {
    return !diskStalled && !groupsBehind.contains(group);
  }
}
