package coffer.node.object.filesystem;

import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.Body;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The multipart uploads of files. */
final class FileUploads implements Uploads {
  private final Map<String, FileTree> trees;
  private final FileThreads threads;
  private final FileBodies bodies;
  private final Clock clock;

  /**
   * @param trees by the ID of the bucket that stands for them
   */
  FileUploads(Map<String, FileTree> trees, FileThreads threads, FileBodies bodies, Clock clock) {
    this.trees = Map.copyOf(trees);
    this.threads = threads;
    this.bodies = bodies;
    this.clock = clock;
  }

  private FileTree tree(Bucket bucket) {
    return Optional.ofNullable(trees.get(bucket.id()))
        .orElseThrow(() -> new StoreException(Failure.NO_SUCH_BUCKET));
  }

  private UploadFolder folder(Bucket bucket) {
    return new UploadFolder(tree(bucket).own());
  }

  @Override
  public CompletionStage<Upload> create(Bucket bucket, Upload draft, Principal caller) {
    if (FileKey.require(draft.key()).directory()) {
      throw new StoreException(
          Failure.INVALID_ARGUMENT, "A key that ends in a slash is a directory, without content.");
    }
    var initiated = clock.instant();
    var upload =
        new Upload(
            draft.key(),
            UploadFolder.newId(initiated),
            initiated,
            draft.headers(),
            draft.encryption(),
            draft.etagRule(),
            draft.checksumAlgorithm(),
            draft.checksumType(),
            draft.initiator());
    var folder = folder(bucket);
    return threads.run(
        () -> {
          folder.create(upload);
          return upload;
        });
  }

  @Override
  public CompletionStage<Optional<Upload>> find(Bucket bucket, String key, String uploadId) {
    var folder = folder(bucket);
    return threads.run(() -> folder.find(uploadId).filter(upload -> upload.key().equals(key)));
  }

  @Override
  public CompletionStage<Part> putPart(
      Bucket bucket, Upload upload, int number, Body body, Requester requester) {
    var folder = folder(bucket);
    var file = tree(bucket).own().newFile();
    return bodies
        .write(body, file)
        .thenCompose(
            digests -> {
              var record = FileRecord.of(digests, Map.of());
              return body.otherChecksums()
                  .thenCompose(
                      others ->
                          threads.run(
                              () ->
                                  folder.put(
                                      upload.uploadId(),
                                      number,
                                      file,
                                      record,
                                      others,
                                      clock.millis())));
            });
  }

  @Override
  public CompletionStage<ObjectInfo> complete(Complete complete, Requester requester) {
    return threads.run(() -> join(complete));
  }

  private ObjectInfo join(Complete complete) throws IOException {
    var upload = complete.upload();
    var tree = tree(complete.bucket());
    var folder = new UploadFolder(tree.own());
    if (folder.find(upload.uploadId()).isEmpty()) {
      // The answer to an earlier attempt may have been lost.
      return tree.completed(complete).orElseThrow(() -> new StoreException(Failure.NO_SUCH_UPLOAD));
    }
    var joined = JoinedParts.of(complete, folder.storedParts(upload.uploadId()));
    var record =
        FileRecord.of(joined.etag(), upload.headers(), joined.checksum()).completedBy(complete);
    var file = folder.join(upload.uploadId(), joined.parts());
    var info = tree.commit(upload.key(), file, record, complete.condition());
    folder.delete(upload.uploadId());
    return info;
  }

  @Override
  public CompletionStage<Void> abort(Bucket bucket, String key, String uploadId) {
    var folder = folder(bucket);
    return threads
        .run(
            () ->
                (folder.find(uploadId).filter(upload -> upload.key().equals(key)).isPresent()
                        && folder.delete(uploadId))
                    || tree(bucket).isMadeBy(key, uploadId))
        .thenAccept(
            existed -> {
              if (!existed) {
                throw new StoreException(Failure.NO_SUCH_UPLOAD);
              }
            });
  }

  @Override
  public CompletionStage<List<Part>> parts(
      Bucket bucket, Upload upload, int afterNumber, int limit, Requester requester) {
    var folder = folder(bucket);
    return threads.run(
        () ->
            folder.parts(upload.uploadId()).stream()
                .filter(part -> part.number() > afterNumber)
                .limit(limit + 1L)
                .toList());
  }

  @Override
  public CompletionStage<Listing> list(ListQuery query) {
    var folder = folder(query.bucket());
    return threads.run(() -> page(query, folder.all()));
  }

  private static Listing page(ListQuery query, List<Upload> all) {
    var found = new ArrayList<Upload>();
    var prefixes = new ArrayList<String>();
    for (var upload : all) {
      int order = FileKey.ORDER.compare(upload.key(), query.afterKey());
      boolean later =
          order > 0
              || order == 0
                  && !query.afterUploadId().isEmpty()
                  && upload.uploadId().compareTo(query.afterUploadId()) > 0;
      if (!later || !upload.key().startsWith(query.prefix())) {
        continue;
      }
      int at =
          query.delimiter().isEmpty()
              ? -1
              : upload.key().indexOf(query.delimiter(), query.prefix().length());
      var common = at < 0 ? "" : upload.key().substring(0, at + query.delimiter().length());
      boolean known = !common.isEmpty() && prefixes.contains(common);
      if (known || common.equals(query.afterKey()) && !common.isEmpty()) {
        continue;
      }
      if (found.size() + prefixes.size() == query.limit()) {
        return new Listing(found, prefixes, Optional.of(last(found, prefixes)), lastId(found));
      }
      if (common.isEmpty()) {
        found.add(upload);
      } else {
        prefixes.add(common);
      }
    }
    return new Listing(found, prefixes, Optional.empty(), Optional.empty());
  }

  private static String last(List<Upload> found, List<String> prefixes) {
    var key = found.isEmpty() ? "" : found.getLast().key();
    var common = prefixes.isEmpty() ? "" : prefixes.getLast();
    return FileKey.ORDER.compare(key, common) > 0 ? key : common;
  }

  private static Optional<String> lastId(List<Upload> found) {
    return found.isEmpty() ? Optional.of("") : Optional.of(found.getLast().uploadId());
  }
}
