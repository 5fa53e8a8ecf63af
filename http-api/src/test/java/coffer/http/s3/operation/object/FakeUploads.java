package coffer.http.s3.operation.object;

import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.Body;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Materializer;

/** An in-memory store of uploads, which keeps the sizes of parts but not their data. */
public final class FakeUploads implements Uploads {
  private final Materializer materializer;
  private final Map<String, Upload> uploads = new TreeMap<>();
  private final Map<String, TreeMap<Integer, Part>> parts = new HashMap<>();

  /** The completed objects by upload ID, returned again for repeated calls. */
  private final Map<String, ObjectInfo> completed = new HashMap<>();

  public FakeUploads(Materializer materializer) {
    this.materializer = materializer;
  }

  @Override
  public CompletionStage<Upload> create(Bucket bucket, Upload draft, Principal caller) {
    var id = "upload-" + (uploads.size() + completed.size() + 1);
    var upload =
        new Upload(
            draft.key(),
            id,
            draft.initiated(),
            draft.headers(),
            draft.encryption(),
            draft.etagRule(),
            draft.checksumAlgorithm(),
            draft.checksumType(),
            draft.initiator());
    uploads.put(id, upload);
    parts.put(id, new TreeMap<>());
    return CompletableFuture.completedStage(upload);
  }

  @Override
  public CompletionStage<Optional<Upload>> find(Bucket bucket, String key, String uploadId) {
    return CompletableFuture.completedStage(
        Optional.ofNullable(uploads.get(uploadId)).filter(upload -> upload.key().equals(key)));
  }

  @Override
  public CompletionStage<Part> putPart(
      Bucket bucket, Upload upload, int number, Body body, Requester requester) {
    return body.bytes()
        .runForeach(bytes -> {}, materializer)
        .thenCombine(
            body.digests(),
            (done, digests) -> {
              var part =
                  new Part(
                      number,
                      digests.length(),
                      digests.md5Hex().orElse("opaque"),
                      Fixtures.MODIFIED,
                      digests.checksum());
              of(upload.uploadId()).put(number, part);
              return part;
            });
  }

  @Override
  public CompletionStage<ObjectInfo> complete(Complete complete, Requester requester) {
    var id = complete.upload().uploadId();
    var before = completed.get(id);
    if (before != null) {
      return CompletableFuture.completedStage(before);
    }
    if (uploads.remove(id) == null) {
      return CompletableFuture.failedStage(new StoreException(Failure.NO_SUCH_UPLOAD));
    }
    var size = of(id).values().stream().mapToLong(Part::size).sum();
    var info = Fixtures.object(complete.upload().key(), size, complete.upload().headers());
    completed.put(id, info);
    return CompletableFuture.completedStage(info);
  }

  @Override
  public CompletionStage<Void> abort(Bucket bucket, String key, String uploadId) {
    return uploads.remove(uploadId) == null
        ? CompletableFuture.failedStage(new StoreException(Failure.NO_SUCH_UPLOAD))
        : CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<List<Part>> parts(
      Bucket bucket, Upload upload, int afterNumber, int limit, Requester requester) {
    return CompletableFuture.completedStage(
        of(upload.uploadId()).tailMap(afterNumber, false).values().stream()
            .limit(limit + 1L)
            .toList());
  }

  @Override
  public CompletionStage<Listing> list(ListQuery query) {
    return CompletableFuture.completedStage(
        new Listing(List.copyOf(uploads.values()), List.of(), Optional.empty(), Optional.empty()));
  }

  private TreeMap<Integer, Part> of(String uploadId) {
    return parts.computeIfAbsent(uploadId, id -> new TreeMap<>());
  }
}
