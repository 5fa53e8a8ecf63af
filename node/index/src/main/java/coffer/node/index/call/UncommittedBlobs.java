package coffer.node.index.call;

import coffer.node.index.record.Extent;
import coffer.node.index.record.NewStreams;
import coffer.node.peer.placement.PlacedBlob;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The places of the blobs that this node has written and not committed yet. They are added to
 * whichever call commits a blob, so that no path of a write can forget them. Safe for use by
 * several threads.
 */
public final class UncommittedBlobs {
  /** Far more than can wait for a commit. Beyond it, those of failed requests are forgotten. */
  static final int BLOBS_MAX = 4 * IndexClient.CALLS_MAX;

  private final SequencedMap<String, PlacedBlob> byId = new LinkedHashMap<>();

  public synchronized void add(PlacedBlob blob) {
    byId.put(blob.blobId(), blob);
    if (byId.size() > BLOBS_MAX) {
      byId.pollFirstEntry();
    }
  }

  /** The same calls, of which those that commit new blobs are sent as {@link IndexCall.Placed}. */
  public IndexCalls attachedTo(IndexCalls calls) {
    return (group, call, deadline) -> {
      if (!(call instanceof IndexCall.Write write)) {
        return calls.call(group, call, deadline);
      }
      var blobs = blobIds(write).flatMap(this::find).toList();
      if (blobs.isEmpty()) {
        return calls.call(group, write, deadline);
      }
      return calls
          .call(group, new IndexCall.Placed(blobs, write), deadline)
          .thenApply(
              reply -> {
                forget(blobs);
                return reply;
              });
    };
  }

  private synchronized Stream<PlacedBlob> find(String blobId) {
    return Stream.ofNullable(byId.get(blobId));
  }

  private synchronized void forget(List<PlacedBlob> committed) {
    committed.forEach(blob -> byId.remove(blob.blobId()));
  }

  private static Stream<String> blobIds(IndexCall.Write write) {
    return switch (write) {
      case IndexCall.Attributed call -> blobIds(call.write());
      case IndexCall.Put call -> blobIds(call.record().extents());
      case IndexCall.Append call -> blobIds(call.draft().extents());
      case IndexCall.PutPart call -> blobIds(List.of(call.part()));
      case IndexCall.ReplaceBlob call -> Stream.of(call.after());
      case IndexCall.ReplaceStreams call ->
          blobIds(
              call.streams().replacements().stream().map(NewStreams.Replacement::extent).toList());
      default -> Stream.empty();
    };
  }

  private static Stream<String> blobIds(List<Extent> extents) {
    return extents.stream()
        .flatMap(
            extent ->
                extent.location() instanceof Extent.Blob blob
                    ? Stream.of(blob.blobId())
                    : Stream.empty());
  }
}
