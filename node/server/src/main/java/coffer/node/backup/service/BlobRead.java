package coffer.node.backup.service;

import coffer.node.backup.service.NodeCall.Chunk;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.disk.ChunkLayout;
import coffer.node.storage.rebuild.BlobChunks;
import coffer.node.storage.rebuild.ChunkCheck;
import coffer.node.storage.rebuild.WrongRebuildException;
import coffer.stage.Reason;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reading of one blob for a backup, from its first chunk to its last. A backup has no key to
 * authenticate what was decoded, so the last chunk is withheld unless all match the checksums of
 * the shards. Blocks; for one thread.
 */
final class BlobRead {
  private static final Logger LOG = LoggerFactory.getLogger(BlobRead.class);

  private final String blob;
  private final int count;
  private final BlobChunks chunks;
  private final ChunkCheck check;
  private int next;

  /**
   * @param everywhere see {@link BackupSources#of}
   */
  BlobRead(BackupSources search, Scope scope, Chunk of, boolean everywhere) throws IOException {
    blob = of.blob();
    count = ChunkLayout.chunksFor(of.storedBytes());
    var sources = search.of(scope, blob, everywhere);
    chunks =
        BackupCalls.done(
            BlobChunks.open(search.pieces(), sources, of.storedBytes(), Thread::startVirtualThread),
            "a node does not respond");
    check = chunks.check();
  }

  boolean isAt(Chunk chunk) {
    return chunk.blob().equals(blob) && chunk.number() == next;
  }

  /** The next chunk; empty if it cannot be read, which ends this reading. */
  Optional<byte[]> read() throws IOException {
    var read = chunks.chunk(next++).thenApply(Optional::of).exceptionally(_ -> Optional.empty());
    return BackupCalls.done(read, "a chunk was not read").filter(this::passes);
  }

  private boolean passes(byte[] chunk) {
    check.add(chunk);
    try {
      if (next == count) {
        check.finish();
      }
      return true;
    } catch (WrongRebuildException wrong) {
      LOG.error("blob {} is not backed up: {}", blob, Reason.of(wrong));
      return false;
    }
  }
}
