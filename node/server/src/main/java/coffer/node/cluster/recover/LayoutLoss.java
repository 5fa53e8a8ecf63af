package coffer.node.cluster.recover;

import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The part of a scope's large objects that cannot be read without some nodes, by its layout. Pure.
 *
 * @param percent rounded up, but 100 only for all
 */
record LayoutLoss(String scope, String code, int percent) {

  /** For each scope that has a code and would lose any. */
  static List<LayoutLoss> of(ClusterMap map, Set<String> lost) {
    var losses = new ArrayList<LayoutLoss>();
    map.layouts()
        .forEach(
            (scope, layout) ->
                layout.shards().ifPresent(shards -> losses.add(of(scope, shards, lost))));
    return losses.stream()
        .filter(loss -> loss.percent > 0)
        .sorted(Comparator.comparing(LayoutLoss::scope))
        .toList();
  }

  private static LayoutLoss of(Scope scope, Layout.Shards shards, Set<String> lost) {
    long unreadable =
        IntStream.range(0, Partitions.COUNT)
            .filter(
                partition ->
                    shards.table().row(partition).stream().filter(lost::contains).count()
                        > shards.code().parity())
            .count();
    int percent = (int) Math.ceilDiv(100 * unreadable, Partitions.COUNT);
    return new LayoutLoss(
        scope.id(),
        shards.code().toString(),
        unreadable < Partitions.COUNT ? Math.min(99, percent) : percent);
  }

  String text() {
    return "%s large objects of %s: the survivors have too few shards of the code %s"
        .formatted(percent == 100 ? "ALL" : "about " + percent + " % of the", scope, code);
  }
}
