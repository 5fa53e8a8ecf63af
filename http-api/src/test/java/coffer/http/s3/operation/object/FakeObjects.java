package coffer.http.s3.operation.object;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.lock.LockChange;
import coffer.store.object.Body;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Plaintext;
import coffer.store.object.Requester;
import coffer.store.object.TagSet;
import coffer.store.object.WriteCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * An in-memory object store without encryption, which supports only the condition If-None-Match.
 */
public final class FakeObjects implements Objects {
  private final Materializer materializer;
  private volatile String lastWriter = "";
  private final Map<String, Stored> stored = new TreeMap<>();

  public FakeObjects(Materializer materializer) {
    this.materializer = materializer;
  }

  /** A stored object. */
  record Stored(ObjectInfo info, ByteString bytes) implements Handle {
    @Override
    public CompletionStage<Plaintext> read(long from, long length, Requester requester) {
      var range = bytes.slice((int) from, (int) (from + length));
      // Ranges are streamed, so that tests cover both types of plaintext.
      return CompletableFuture.completedStage(
          range.size() == bytes.size()
              ? new Plaintext.Whole(range)
              : new Plaintext.Streamed(Source.single(range)));
    }
  }

  @Override
  public CompletionStage<ObjectInfo> put(Put put) {
    lastWriter = put.requester().principal().arn();
    return drain(put.body())
        .thenCombine(put.body().digests(), (bytes, digests) -> store(put, bytes, digests));
  }

  /** The ARN for which the last object was encrypted. */
  public String lastWriter() {
    return lastWriter;
  }

  private CompletionStage<ByteString> drain(Body body) {
    return body.bytes()
        .runWith(Sink.fold(ByteString.emptyByteString(), ByteString::concat), materializer);
  }

  private ObjectInfo store(Put put, ByteString bytes, Body.Digests digests) {
    var name = name(put.bucket(), put.key());
    if (put.condition().ifNoneMatchAny() && stored.containsKey(name)) {
      throw new StoreException(Failure.CONDITION_FAILED);
    }
    var info =
        new ObjectInfo(
            put.key(),
            bytes.size(),
            digests.md5Hex().orElse("opaque"),
            Fixtures.MODIFIED,
            put.headers(),
            put.encryption(),
            digests.checksum(),
            List.of());
    stored.put(name, new Stored(info, bytes));
    return info;
  }

  @Override
  public CompletionStage<ObjectInfo> append(Put put, long offset) {
    var before = stored.get(name(put.bucket(), put.key()));
    var prefix = before == null ? ByteString.emptyByteString() : before.bytes();
    if (prefix.size() != offset) {
      return CompletableFuture.failedStage(new StoreException(Failure.INVALID_WRITE_OFFSET));
    }
    return drain(put.body())
        .thenCombine(
            put.body().digests(), (bytes, digests) -> store(put, prefix.concat(bytes), digests));
  }

  @Override
  public CompletionStage<Optional<Handle>> find(
      Bucket bucket, String key, Optional<String> versionId) {
    return CompletableFuture.completedStage(Optional.ofNullable(stored.get(name(bucket, key))));
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> info(
      Bucket bucket, String key, Optional<String> versionId) {
    return find(bucket, key, versionId).thenApply(found -> found.map(Handle::info));
  }

  @Override
  public CompletionStage<Deletion> delete(
      Bucket bucket, String key, Optional<String> versionId, WriteCondition condition) {
    boolean existed = stored.remove(name(bucket, key)) != null;
    return CompletableFuture.completedStage(new Deletion(existed, Optional.empty(), false));
  }

  @Override
  public CompletionStage<VersionListing> listVersions(VersionQuery query) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Deletion> deleteBypassingGovernance(
      Bucket bucket, String key, String versionId, WriteCondition condition) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> lock(
      Bucket bucket, String key, Optional<String> versionId, LockChange change) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> setAcl(
      Bucket bucket, String key, Optional<String> versionId, Acl acl) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> tag(
      Bucket bucket, String key, Optional<String> versionId, TagSet tags) {
    var name = name(bucket, key);
    var before = stored.get(name);
    if (before == null) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    var headers = new TreeMap<>(before.info().headers());
    headers.put(TagSet.HEADER, tags.header());
    var tagged = before.info().withHeaders(headers);
    stored.put(name, new Stored(tagged, before.bytes()));
    return CompletableFuture.completedStage(Optional.of(tagged));
  }

  @Override
  public CompletionStage<Void> rename(Rename rename) {
    var moved = stored.remove(name(rename.bucket(), rename.sourceKey()));
    if (moved == null) {
      return CompletableFuture.failedStage(new StoreException(Failure.NO_SUCH_KEY));
    }
    stored.put(name(rename.bucket(), rename.key()), moved);
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Listing> list(ListQuery query) {
    var objects = new ArrayList<ObjectInfo>();
    for (var entry : stored.entrySet()) {
      var key = entry.getValue().info().key();
      if (entry.getKey().equals(name(query.bucket(), key))
          && key.startsWith(query.prefix())
          && key.compareTo(query.after()) > 0) {
        objects.add(entry.getValue().info());
      }
    }
    var page = objects.subList(0, Math.min(query.limit(), objects.size()));
    return CompletableFuture.completedStage(
        new Listing(
            page,
            List.of(),
            page.size() < objects.size() ? Optional.of(page.getLast().key()) : Optional.empty()));
  }

  private static String name(Bucket bucket, String key) {
    return bucket.name() + "/" + key;
  }
}
