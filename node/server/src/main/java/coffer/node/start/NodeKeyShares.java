package coffer.node.start;

import coffer.kms.rootkey.RootKeySource;
import coffer.node.folder.mirror.KeyShareKeeper;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.storage.drive.Drives;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The start of a node's {@link KeyShareKeeper}. */
@NullMarked
final class NodeKeyShares {
  private NodeKeyShares() {}

  /** Empty for a store that is only read. Blocks. */
  static Optional<KeyShareKeeper> start(OpenedFolder opened, IndexNode index, Drives drives) {
    if (opened.isReadOnly()) {
      return Optional.empty();
    }
    var keeper =
        KeyShareKeeper.start(
            opened.data().clusterId(),
            opened.rootKey(),
            () -> plan(opened, index, drives),
            opened.run().workers());
    drives.onChange(keeper::wake);
    index.view().onChange(keeper::wake);
    keeper.wake();
    return Optional.of(opened.run().stops().add("shares of the root key", keeper));
  }

  /**
   * The drives of one node among several cannot rebuild coded objects, so they must not give the
   * key. A node becomes a member only once its own host folder has the key.
   */
  private static KeyShareKeeper.Plan plan(OpenedFolder opened, IndexNode index, Drives drives) {
    var map = index.view().map();
    var folder = opened.data();
    // The rows of a node that has just joined may not name the others yet.
    boolean alone =
        Stream.concat(map.members().stream(), folder.peers().stream())
            .map(Member::nodeId)
            .allMatch(folder.nodeId()::equals);
    return new KeyShareKeeper.Plan(
        drives.status().stream().map(NodeMirrors::drive).toList(),
        alone && opened.settings().rootKey() instanceof RootKeySource.GeneratedFile,
        map.layouts().values().stream()
            .flatMap(layout -> layout.code().stream())
            .mapToInt(Code::data)
            .max()
            .orElse(1));
  }
}
