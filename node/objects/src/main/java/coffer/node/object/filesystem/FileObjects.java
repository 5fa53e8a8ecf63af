package coffer.node.object.filesystem;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.lock.LockChange;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Plaintext;
import coffer.store.object.Requester;
import coffer.store.object.TagSet;
import coffer.store.object.TransferPace;
import coffer.store.object.WriteCondition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;

/** The files of directory trees as objects, without versions and locks. */
final class FileObjects implements Objects {
  private final Map<String, FileTree> trees;
  private final FileThreads threads;
  private final FileBodies bodies;

  /**
   * @param trees by the ID of the bucket that stands for them
   */
  FileObjects(Map<String, FileTree> trees, FileThreads threads, FileBodies bodies) {
    this.trees = Map.copyOf(trees);
    this.threads = threads;
    this.bodies = bodies;
  }

  private FileTree tree(Bucket bucket) {
    return Optional.ofNullable(trees.get(bucket.id()))
        .orElseThrow(() -> new StoreException(Failure.NO_SUCH_BUCKET));
  }

  @Override
  public CompletionStage<ObjectInfo> put(Put put) {
    var tree = tree(put.bucket());
    var key = FileKey.require(put.key());
    if (key.directory()) {
      if (put.body().length().orElse(1) != 0) {
        throw new StoreException(
            Failure.INVALID_ARGUMENT,
            "A key that ends in a slash is a directory, without content.");
      }
      return threads.run(() -> tree.createDirectory(put.key(), put.condition()));
    }
    var file = tree.own().newFile();
    return bodies
        .write(put.body(), file)
        .thenCompose(
            digests -> {
              var record = FileRecord.of(digests, put.headers());
              return threads.run(() -> tree.commit(put.key(), file, record, put.condition()));
            });
  }

  @Override
  public CompletionStage<ObjectInfo> append(Put put, long offset) {
    throw unsupported("appends");
  }

  private static StoreException unsupported(String feature) {
    return new StoreException(
        Failure.NOT_SUPPORTED, "Access points of file systems do not support " + feature + ".");
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> info(
      Bucket bucket, String key, Optional<String> versionId) {
    requireNoVersion(versionId);
    var tree = tree(bucket);
    return threads.run(() -> tree.info(key));
  }

  private static void requireNoVersion(Optional<String> versionId) {
    if (versionId.isPresent()) {
      throw new StoreException(Failure.NO_SUCH_VERSION);
    }
  }

  @Override
  public CompletionStage<Optional<Handle>> find(
      Bucket bucket, String key, Optional<String> versionId) {
    var tree = tree(bucket);
    return info(bucket, key, versionId).thenApply(found -> found.map(info -> new File(tree, info)));
  }

  /** A file as it was found. */
  private final class File implements Handle {
    private final FileTree tree;
    private final ObjectInfo info;

    File(FileTree tree, ObjectInfo info) {
      this.tree = tree;
      this.info = info;
    }

    @Override
    public ObjectInfo info() {
      return info;
    }

    @Override
    public CompletionStage<Plaintext> read(long from, long length, Requester requester) {
      return read(from, length, requester, TransferPace.FAST);
    }

    @Override
    public CompletionStage<Plaintext> read(
        long from, long length, Requester requester, TransferPace pace) {
      return length == 0
          ? CompletableFuture.completedStage(new Plaintext.Whole(ByteString.emptyByteString()))
          : bodies.read(this::open, from, length, pace);
    }

    private FileChannel open() throws IOException {
      return tree.file(
              info.key(),
              (path, attributes) -> {
                var now = FileMetadata.of(info.key(), path, attributes);
                if (!now.etag().equals(info.etag())) {
                  throw changed();
                }
                return FileChannel.open(path, StandardOpenOption.READ);
              })
          .orElseThrow(File::changed);
    }

    private static StoreException changed() {
      return new StoreException(
          Failure.UNAVAILABLE, "The file was changed during the request. Try again.");
    }
  }

  @Override
  public CompletionStage<Deletion> delete(
      Bucket bucket, String key, Optional<String> versionId, WriteCondition condition) {
    requireNoVersion(versionId);
    var tree = tree(bucket);
    return threads
        .run(() -> tree.delete(key, condition))
        .thenApply(existed -> new Deletion(existed, Optional.empty(), false));
  }

  @Override
  public CompletionStage<Deletion> deleteBypassingGovernance(
      Bucket bucket, String key, String versionId, WriteCondition condition) {
    return delete(bucket, key, Optional.of(versionId), condition);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> lock(
      Bucket bucket, String key, Optional<String> versionId, LockChange change) {
    throw unsupported("Object Lock");
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> setAcl(
      Bucket bucket, String key, Optional<String> versionId, Acl acl) {
    throw unsupported("Access Control Lists");
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> tag(
      Bucket bucket, String key, Optional<String> versionId, TagSet tags) {
    requireNoVersion(versionId);
    var tree = tree(bucket);
    return threads.run(() -> tree.tag(key, tags));
  }

  @Override
  public CompletionStage<Void> rename(Rename rename) {
    throw unsupported("RenameObject");
  }

  @Override
  public CompletionStage<Listing> list(ListQuery query) {
    var tree = tree(query.bucket());
    return threads.run(() -> tree.list(query));
  }

  @Override
  public CompletionStage<VersionListing> listVersions(VersionQuery query) {
    throw unsupported("versions");
  }
}
