package coffer.node.cluster.census;

import coffer.node.index.GroupRows;
import coffer.node.index.GroupRows.BlobRow;
import coffer.node.index.GroupRows.Pages;
import coffer.node.peer.partition.IncompleteListException;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One count of a group's blobs. It compares digests with the nodes, and looks at single blobs only
 * where these differ or a node has not told. It works half of the time at most. Blocks.
 *
 * @param wanted whether the duty still holds
 * @param unreadable receives the blobs without a sound copy
 */
record Count(
    GroupRows rows,
    NodeCopies nodes,
    CensusTaker.Duty duty,
    BooleanSupplier wanted,
    Consumer<String> unreadable) {

  /** Empty if the basis has changed meanwhile. */
  Optional<Census> take() throws InterruptedException {
    var scope = Scope.parse(rows.group());
    var silent = duty.basis().silent();
    try {
      var agreements = new Agreements(scope, duty);
      var partitions = agreements.gather(nodes, rows::digests);
      var walked = Set.copyOf(partitions);
      var others = agreements.exceptions().filter(id -> !walked.contains(Partitions.of(id)));
      return take(
          List.of(rows.blobsAmong(others.toList()), rows.blobsIn(partitions)),
          new Holders(nodes, scope, duty.members(), silent, agreements::of));
    } catch (IncompleteListException building) {
      return take(List.of(rows.blobs()), new Holders(nodes, scope, duty.members(), silent));
    }
  }

  private Optional<Census> take(List<Pages<BlobRow>> walks, Holders holders)
      throws InterruptedException {
    var tally = new Tally();
    for (var pages : walks) {
      long start = System.nanoTime();
      for (var page = pages.next(); page.isPresent(); page = pages.next()) {
        add(page.get(), holders, tally);
        if (!holders.basis().equals(duty.basis()) || !wanted.getAsBoolean()) {
          return Optional.empty();
        }
        TimeUnit.NANOSECONDS.sleep(System.nanoTime() - start);
        start = System.nanoTime();
      }
    }
    return Optional.of(tally.census(rows.group(), duty.basis()))
        .filter(census -> wanted.getAsBoolean());
  }

  private void add(List<BlobRow> blobs, Holders holders, Tally tally) throws InterruptedException {
    var holdings = holders.of(blobs.stream().map(BlobRow::blobId).toList());
    for (int at = 0; at < blobs.size(); at++) {
      var holding = holdings.get(at);
      if (holding.state() != Holding.State.WHOLE && isNeeded(blobs.get(at), holding)) {
        tally.add(holding);
        if (holding.sound().isEmpty()) {
          unreadable.accept(blobs.get(at).blobId());
        }
      }
    }
  }

  /**
   * Its object may have been deleted since the page was read. That does not explain a blob which
   * only the silent nodes lack, and there are too many of these to read their rows.
   */
  private boolean isNeeded(BlobRow blob, Holding holding) {
    var silent = duty.basis().silent();
    return (!holding.sound().isEmpty()
            && holding.lacking().stream().allMatch(node -> silent.contains(node.nodeId())))
        || rows.soundlyRefersTo(blob);
  }
}
