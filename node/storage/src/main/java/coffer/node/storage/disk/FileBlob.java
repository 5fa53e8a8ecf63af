package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ShardSums;
import coffer.node.storage.file.NewBlobFile;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A blob with a file of its own, which becomes visible and durable when it is finished. */
final class FileBlob implements OpenBlob {
  private final ChunkStore store;
  private final BlobId id;
  private final OptionalLong storedBytes;
  private final boolean replaces;
  private final CheckedBlob check;
  private @Nullable NewBlobFile file;

  /** Until its file has the blob's name, a piece with this id is not this writer's to delete. */
  private boolean named;

  private Optional<ShardSums> shards = Optional.empty();

  FileBlob(
      ChunkStore store, BlobId id, OptionalLong storedBytes, boolean replaces, CheckedBlob check) {
    this.check = check;
    this.store = store;
    this.id = id;
    this.storedBytes = storedBytes;
    this.replaces = replaces;
  }

  @Override
  public BlobId id() {
    return id;
  }

  @Override
  public void append(byte[] bytes, int length) {
    store.requireRoom(length);
    store.write(
        db -> {
          if (file == null) {
            file = store.createFile(id);
          }
          if (storedBytes.isPresent() && store.freeSpace().isAmple()) {
            file.allocateAhead(storedBytes.getAsLong());
          }
          file.append(bytes, length);
          return id;
        });
  }

  @Override
  public byte[] reread(int chunk) {
    return store.use(db -> Objects.requireNonNull(file).reread(chunk));
  }

  @Override
  public void describe(ShardSums sums) {
    shards = Optional.of(sums);
  }

  @Override
  public boolean finishIfFree() {
    finish();
    return true;
  }

  @Override
  public void finish() {
    store.write(
        db -> {
          if (file != null) {
            var whole = file.complete(shards);
            check.flushed(file.flushedBytes());
            store.shelved().change(db, id, () -> store.files().name(whole, id));
            named = true;
          }
          return id;
        });
  }

  @Override
  public void abandon() {
    if (file == null) {
      return;
    }
    // Close it first: the store may be closed already.
    try {
      file.close();
    } catch (IOException ignored) {
      // The folder of unfinished files is emptied at start.
    }
    if (named && !replaces) {
      check.deleteAbandoned();
    }
  }
}
