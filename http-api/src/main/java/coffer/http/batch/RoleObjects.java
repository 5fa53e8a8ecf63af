package coffer.http.batch;

import coffer.http.auth.S3Call;
import coffer.http.batch.RoleRequests.Request;
import coffer.http.s3.access.Access;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.wire.S3Response;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.job.Destination;
import coffer.store.job.JobObjects;
import coffer.store.job.Manifest;
import coffer.store.job.Task;
import coffer.store.object.Objects;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Manifests and reports, read and written by ordinary requests of a job's role. */
record RoleObjects(AssumedRole role, JobGateway gateway, Transfers transfers)
    implements JobObjects {
  private static final int RANGE_BYTES = 1 << 20;

  @Override
  public Found find(String bucket, String key, Optional<String> versionId) {
    var head = Request.of("HEAD", new Task(bucket, key, versionId));
    var response = role.require("Reading " + name(head), requests -> requests.send(head));
    var algorithm = RoleRequests.header(response, EncryptionHeaders.ALGORITHM);
    return new Found(
        new Manifest.Location(bucket, key, versionId, etag(response)),
        ((S3Response.LengthOnly) response.content()).length(),
        Stream.of(SseAlgorithm.values())
            .filter(one -> algorithm.equals(Optional.of(one.wireName())))
            .findFirst()
            .orElse(SseAlgorithm.CUSTOMER));
  }

  @Override
  public InputStream read(Found object, long offset) {
    return new InputStream() {
      private long next = offset;
      private ByteArrayInputStream range = new ByteArrayInputStream(new byte[0]);

      @Override
      public int read() {
        return filled().read();
      }

      @Override
      public int read(byte[] into, int at, int length) {
        return length == 0 ? 0 : filled().read(into, at, length);
      }

      private ByteArrayInputStream filled() {
        if (range.available() == 0 && next < object.size()) {
          long end = Math.min(next + RANGE_BYTES, object.size());
          range = new ByteArrayInputStream(range(object.location(), next, end));
          next = end;
        }
        return range;
      }
    };
  }

  private byte[] range(Manifest.Location object, long from, long end) {
    var get =
        Request.of("GET", new Task(object.bucket(), object.key(), object.versionId()))
            .with(
                Map.of(
                    "range",
                    "bytes=" + from + "-" + (end - 1),
                    "if-match",
                    EntityTags.quoted(object.etag())));
    var bytes = new ByteArrayOutputStream((int) (end - from));
    role.require(
        "Reading " + name(get),
        requests -> requests.send(get, piece -> bytes.writeBytes(piece.toArrayUnsafe())));
    return bytes.toByteArray();
  }

  @Override
  public Manifest.Location write(
      Destination destination, String key, String contentType, byte[] content) {
    transfers.pay(content.length);
    var put = put(destination, key).with(Map.of("content-type", contentType)).sending(content);
    var response = role.require(writingTo(destination), requests -> requests.send(put));
    return new Manifest.Location(
        destination.bucket(),
        key,
        RoleRequests.header(response, VersionIds.HEADER),
        etag(response));
  }

  /** Fails unless the role may write a file, and use the KMS key that it would get. */
  void requireWritable(Destination destination, String key) {
    role.require(
        writingTo(destination),
        requests -> requests.call(put(destination, key), this::authorizeWrite));
  }

  private CompletionStage<ObjectEncryption> authorizeWrite(S3Call call) {
    var key = ObjectKeys.of(call.request());
    var headers = call.request().headers();
    return gateway
        .access()
        .authorize(call, "s3:PutObject", Access.Need.WRITE)
        .thenCompose(
            bucket ->
                gateway
                    .encryption()
                    .forWrite(bucket, key, call.caller(), headers, Optional.empty()));
  }

  /** The key of a file would leave no room for the cause. */
  private static String writingTo(Destination destination) {
    return "Writing to " + destination.bucket();
  }

  private static Request put(Destination destination, String key) {
    return Request.of("PUT", destination.bucket(), key)
        .with(destination.encryption())
        .ownedBy(destination.expectedOwner());
  }

  @Override
  public Bucket source(Manifest.Generated manifest) {
    return listable(manifest.bucket(), manifest.expectedOwner());
  }

  /** The list has no optional fields, on which policies may have conditions. */
  private Bucket listable(String name, Optional<String> expectedOwner) {
    var request = Request.of("GET", name, "").ownedBy(expectedOwner);
    return role.require(
        "Listing " + name,
        requests -> {
          var bucket =
              requests.call(
                  request,
                  call -> gateway.access().authorizeControl(call, "PutInventoryConfiguration"));
          gateway.admission().requireActiveOwner(bucket.account());
          return bucket;
        });
  }

  /** Each page needs the permission anew. */
  @Override
  public Objects.VersionListing listVersions(Objects.VersionQuery query) {
    var bucket = query.bucket();
    // Directory buckets refuse the header with the expected owner.
    listable(
        bucket.name(),
        Optional.of(bucket.account()).filter(_ -> bucket.kind() != BucketKind.DIRECTORY));
    return gateway.objects().listVersions(query).toCompletableFuture().join();
  }

  private static String name(Request request) {
    return request.bucket() + "/" + request.key();
  }

  private static String etag(S3Response response) {
    return EntityTags.bare(RoleRequests.header(response, "etag").orElseThrow());
  }
}
