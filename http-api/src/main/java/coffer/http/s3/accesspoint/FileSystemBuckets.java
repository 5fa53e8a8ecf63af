package coffer.http.s3.accesspoint;

import coffer.store.accesspoint.AccessPoint;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The access points of file systems in the form of buckets, which nobody can change. */
public record FileSystemBuckets(AccessPoints points) implements Buckets {

  @Override
  public CompletionStage<Optional<Bucket>> find(String name) {
    return CompletableFuture.completedStage(
        points
            .ofAlias(name)
            .filter(point -> point.fileSystem().isPresent())
            .map(AccessPoint::asBucket));
  }

  @Override
  public CompletionStage<Optional<Bucket>> create(Bucket bucket) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<Bucket>> replace(Bucket changed) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> delete(Bucket bucket) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<List<Bucket>> list(
      BucketKind kind, String account, String after, int limit) {
    throw new UnsupportedOperationException();
  }
}
