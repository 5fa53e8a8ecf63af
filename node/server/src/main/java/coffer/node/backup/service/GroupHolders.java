package coffer.node.backup.service;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Scope;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The groups that a backup must cover, and the calls to the other nodes that hold them. */
final class GroupHolders {
  private final Supplier<GroupDirectory> directory;
  private final String self;
  private final Optional<BackupService.Others> others;

  /** The node that has the saved files, by job and group. */
  private final Map<String, Member> remote = new ConcurrentHashMap<>();

  /**
   * @param self the id of this node
   */
  GroupHolders(
      Supplier<GroupDirectory> directory, String self, Optional<BackupService.Others> others) {
    this.directory = directory;
    this.self = self;
    this.others = others;
  }

  /** All listed groups. The region's comes last, so that it has the keys of all saved objects. */
  List<String> inOrderOfSaving() {
    var region = new Scope.Region().id();
    return directory.get().groups().stream()
        .map(Group::name)
        .sorted(Comparator.comparing(region::equals))
        .toList();
  }

  /** The ids of the scopes of the groups that are not named like them. */
  Map<String, String> otherGroups() {
    return directory.get().groups().stream()
        .filter(group -> !group.name().equals(group.scope().id()))
        .collect(Collectors.toMap(Group::name, group -> group.scope().id()));
  }

  /** Where the blobs of a group are placed. */
  Scope scope(String group) throws IOException {
    return directory
        .get()
        .find(group)
        .orElseThrow(() -> new IOException("this store has no group " + group))
        .scope();
  }

  /** Refuses the rows of a whole store for a group that takes no new buckets. */
  void requireOpen(String group) throws IOException {
    if (group.equals(new Scope.Region().id())
        && directory.get().find(GroupDirectory.OBJECTS).isPresent()) {
      throw new IOException(
          "the cluster has index nodes now: repeat the restore, with the command of this release");
    }
  }

  /** Whether another node has saved the group for the job. */
  boolean isSavedElsewhere(String job, String group) {
    return remote.containsKey(job + " " + group);
  }

  void release(String job) {
    remote.keySet().removeIf(known -> known.startsWith(job));
  }

  /**
   * Passes a call on to another holder of the group, and fails unless one answers. Blocks.
   *
   * @param job its later calls go to the same node; empty for a call that needs no saved files
   */
  byte[] forward(byte[] call, String job, String group) throws IOException {
    var cluster = others.orElseThrow(() -> new IOException("this node has no group " + group));
    var known = remote.get(job + " " + group);
    var failure =
        new IOException(
            "no node of " + group + " answers, or they have no quorum: " + BackupCalls.WAY_OUT);
    for (var member : known != null ? List.of(known) : candidates(cluster, group)) {
      try {
        var answer = BackupCalls.call(cluster, member, call);
        if (!job.isEmpty()) {
          remote.put(job + " " + group, member);
        }
        return answer;
      } catch (PeerException failed) {
        failure.addSuppressed(failed);
      }
    }
    throw failure;
  }

  /** A node that hangs takes a minute to fail, so silent ones are asked only if all are silent. */
  private List<Member> candidates(BackupService.Others cluster, String group) {
    var holders =
        directory.get().holders(group, cluster.members().all()).stream()
            .filter(member -> !member.nodeId().equals(self))
            .toList();
    var answering = holders.stream().filter(cluster.calls()::reachable).toList();
    return answering.isEmpty() ? holders : answering;
  }
}
