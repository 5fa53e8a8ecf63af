package coffer.node.cluster.layout;

import coffer.node.cluster.status.ActivityText;
import coffer.node.index.record.NodeCapacity;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.Outlook;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Whether the data fits once a node has a drive less. Pure; an objection ends with what to do. */
final class DrainFit {
  /** A conversion needs room for both forms of the blobs that it works on. */
  private static final double FILL_MAX = 0.9;

  private DrainFit() {}

  /**
   * @param then the store with the layouts that would follow
   */
  static Optional<String> objection(
      Draft now,
      Draft then,
      Member node,
      NodeCapacity less,
      int fullDrives,
      Function<Scope, Optional<StoredBytes>> stored) {
    double fill = 0;
    long data = 0;
    for (var scope : List.<Scope>of(new Scope.Region(), new Scope.Zone(node.zone()))) {
      var layout = then.layout(scope).orElse(null);
      var topology = then.topology(scope).orElse(null);
      var bytes = stored.apply(scope).orElse(null);
      if (layout == null || topology == null || bytes == null) {
        return onNode(less);
      }
      if (bytes.codable() + bytes.copied() == 0) {
        continue;
      }
      var table =
          layout
              .shards()
              .filter(_ -> bytes.codable() > 0)
              .map(Layout.Shards::table)
              .orElse(layout.copies());
      int slots =
          table.spreads().stream()
              .mapToInt(spread -> spread.slots().getOrDefault(node.nodeId(), 0))
              .max()
              .orElse(0);
      if (slots > less.workingDrives()) {
        return Optional.of(
            "too few drives would be in service for the pieces of an object: first bring back,"
                + " replace or remove those that are out of service");
      }
      // The old pieces on a full drive make room only once the new ones are written.
      boolean converts =
          bytes.codable() > 0 && !now.layout(scope).flatMap(Layout::code).equals(layout.code());
      if (converts && slots > less.workingDrives() - fullDrives) {
        return Optional.of(
            "objects would need another code, and too few drives have room for its pieces:"
                + " first add a drive or free space");
      }
      var outlook = Outlook.of(layout, topology);
      double asLarge =
          (double) bytes.codable()
              + (double) bytes.copied() * layout.copies().width() / outlook.rawPerByte();
      fill += asLarge / (double) Math.max(1, outlook.usableBytes());
      data += bytes.codable() + bytes.copied();
    }
    return fill > FILL_MAX
        ? Optional.of(tooMuch(data, Math.round((double) data / fill * FILL_MAX)))
        : Optional.empty();
  }

  /** Without a layout, the node keeps all that it has. */
  static Optional<String> onNode(NodeCapacity less) {
    return less.usedBytes() > less.bytes()
        ? Optional.of(tooMuch(less.usedBytes(), less.bytes()))
        : Optional.empty();
  }

  private static String tooMuch(long data, long room) {
    return "there would be room for about %s of the %s of data: first add a drive or delete objects"
        .formatted(ActivityText.size(room), ActivityText.size(data));
  }
}
