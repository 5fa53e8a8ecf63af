package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CheckedWriter;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.file.DamagedFooter;
import coffer.stage.StageFailure;
import java.util.OptionalLong;

/** The rewriting of a copy from its own file, for a blob that has no other source. Blocks. */
record CopyRescue(LocalBlobs local, Throttle throttle) {

  /** As {@link Rebuilder#rescue(PieceId.Copy, long)}. */
  Rebuilder.Outcome attempt(PieceId.Copy copy, long storedBytes) throws InterruptedException {
    var id = copy.text();
    var length = OptionalLong.of(storedBytes);
    var footer = new DamagedFooter(BlobId.parse(id), storedBytes);
    var writer = CheckedWriter.ofReplacement(local.replace(id, length), length, local.violations());
    boolean finished = false;
    try {
      var remains = read(id, footer.range());
      for (long from = 0; from < storedBytes; from += BlobStore.CHUNK_BYTES) {
        var chunk =
            read(id, new StoredRange(from, Math.min(storedBytes, from + BlobStore.CHUNK_BYTES)));
        throttle.take(chunk.length);
        footer.add(chunk);
        writer.append(chunk, chunk.length).toCompletableFuture().join();
      }
      if (!footer.isProvedBy(remains)) {
        throw new WrongRebuildException("what is left of the footer does not match the chunks");
      }
      writer.finish().toCompletableFuture().join();
      finished = true;
      return new Rebuilder.Built(storedBytes);
    } catch (RuntimeException failed) {
      return new Rebuilder.Failed(StageFailure.cause(failed), /* beyondRepair= */ false);
    } finally {
      if (!finished) {
        writer.abandon();
      }
    }
  }

  private byte[] read(String id, StoredRange range) {
    return local.readRange(id, range).toCompletableFuture().join();
  }
}
