import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.*;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * A session of the AWS SDK for Java 2: its sync, async, multipart and CRT clients and the Transfer
 * Manager.
 */
final class Session {
  private static final URI ENDPOINT = URI.create(System.getenv("AWS_ENDPOINT_URL"));
  private static final String SIZES = "java-sizes";
  static final String KEY = "folder/a b+c&d=e%41 日本語";

  static Consumer<CreateBucketRequest.Builder> directory(String bucket) {
    return request ->
        request
            .bucket(bucket)
            .createBucketConfiguration(
                configuration ->
                    configuration
                        .location(
                            location ->
                                location.type(LocationType.AVAILABILITY_ZONE).name("zone1-az1"))
                        .bucket(
                            info ->
                                info.type(BucketType.DIRECTORY)
                                    .dataRedundancy(DataRedundancy.SINGLE_AVAILABILITY_ZONE)));
  }

  public static void main(String[] arguments) throws Exception {
    byte[] large = new byte[20_000_000];
    new Random(1).nextBytes(large);
    var file = Files.write(Path.of("large.bin"), large);
    try (var sync = S3Client.builder().forcePathStyle(true).build()) {
      sync(sync, large);
      directoryBucket(sync, large);
      sync.createBucket(request -> request.bucket(SIZES));
      Samples.roundTrips("sync", sync, SIZES);
    }
    try (var async = S3AsyncClient.builder().forcePathStyle(true).build()) {
      AsyncSession.run("async", async, file, large);
      Samples.roundTrips("async", async, SIZES, false);
    }
    try (var async =
        S3AsyncClient.builder()
            .forcePathStyle(true)
            .multipartEnabled(true)
            .multipartConfiguration(parts -> parts.minimumPartSizeInBytes(5L << 20))
            .build()) {
      AsyncSession.run("async multipart", async, file, large);
      AsyncSession.transfer("Transfer Manager", async, file);
      Samples.roundTrips("async multipart", async, SIZES, true);
    }
    try (var crt =
        S3AsyncClient.crtBuilder()
            .endpointOverride(ENDPOINT)
            .forcePathStyle(true)
            .minimumPartSizeInBytes(5L << 20)
            .build()) {
      AsyncSession.run("CRT", crt, file, large);
      AsyncSession.transfer("Transfer Manager on CRT", crt, file);
      Samples.roundTrips("CRT", crt, SIZES, true);
    }
  }

  private static void sync(S3Client s3, byte[] large) throws Exception {
    var bucket = "java-sync";
    Steps.step(
        "sync: createBucket, waiter",
        () -> {
          s3.createBucket(request -> request.bucket(bucket));
          s3.waiter().waitUntilBucketExists(request -> request.bucket(bucket));
        });
    Steps.step(
        "sync: putObject, getObject",
        () -> {
          s3.putObject(
              request -> request.bucket(bucket).key(KEY).metadata(Map.of("color", "blue")),
              RequestBody.fromString("text"));
          var got = s3.getObjectAsBytes(request -> request.bucket(bucket).key(KEY));
          Steps.same("text", got.asUtf8String());
          Steps.same("blue", got.response().metadata().get("color"));
        });
    Steps.step(
        "sync: putObject of a stream with each checksum",
        () -> {
          for (var algorithm :
              List.of(
                  ChecksumAlgorithm.CRC32,
                  ChecksumAlgorithm.CRC32_C,
                  ChecksumAlgorithm.CRC64_NVME,
                  ChecksumAlgorithm.SHA1,
                  ChecksumAlgorithm.SHA256)) {
            s3.putObject(
                request -> request.bucket(bucket).key("checked").checksumAlgorithm(algorithm),
                RequestBody.fromInputStream(new ByteArrayInputStream(large, 0, 300_000), 300_000));
            var got =
                s3.getObjectAsBytes(
                    request ->
                        request.bucket(bucket).key("checked").checksumMode(ChecksumMode.ENABLED));
            Steps.check(
                Arrays.equals(large, 0, 300_000, got.asByteArrayUnsafe(), 0, 300_000), algorithm);
          }
        });
    Steps.step(
        "sync: multipart upload, listParts, ranges, parts",
        () -> {
          var upload =
              s3.createMultipartUpload(request -> request.bucket(bucket).key("parts")).uploadId();
          var parts = new CompletedPart[2];
          for (int part = 1; part <= 2; part++) {
            int number = part;
            var body = Arrays.copyOfRange(large, (part - 1) * 10_000_000, part * 10_000_000);
            var tag =
                s3.uploadPart(
                        request ->
                            request.bucket(bucket).key("parts").uploadId(upload).partNumber(number),
                        RequestBody.fromBytes(body))
                    .eTag();
            parts[part - 1] = CompletedPart.builder().partNumber(part).eTag(tag).build();
          }
          Steps.same(
              2,
              s3.listParts(request -> request.bucket(bucket).key("parts").uploadId(upload))
                  .parts()
                  .size());
          s3.completeMultipartUpload(
              request ->
                  request
                      .bucket(bucket)
                      .key("parts")
                      .uploadId(upload)
                      .multipartUpload(done -> done.parts(parts)));
          var second =
              s3.getObjectAsBytes(request -> request.bucket(bucket).key("parts").partNumber(2));
          Steps.check(
              Arrays.equals(
                  large, 10_000_000, 20_000_000, second.asByteArrayUnsafe(), 0, 10_000_000),
              "another second part");
          Steps.same(2, second.response().partsCount());
        });
    Steps.step(
        "sync: copyObject, paginator, deleteObjects",
        () -> {
          s3.copyObject(
              request ->
                  request
                      .sourceBucket(bucket)
                      .sourceKey(KEY)
                      .destinationBucket(bucket)
                      .destinationKey("copy"));
          var keys =
              s3
                  .listObjectsV2Paginator(request -> request.bucket(bucket).maxKeys(2))
                  .contents()
                  .stream()
                  .map(S3Object::key)
                  .toList();
          Steps.same(4, keys.size());
          var objects =
              keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
          Steps.same(
              4,
              s3.deleteObjects(
                      request -> request.bucket(bucket).delete(delete -> delete.objects(objects)))
                  .deleted()
                  .size());
        });
    Steps.step(
        "sync: NoSuchKey",
        () -> {
          try {
            s3.getObjectAsBytes(request -> request.bucket(bucket).key("none"));
            throw new AssertionError("found");
          } catch (NoSuchKeyException expected) {
            Steps.same(404, expected.statusCode());
          }
        });
    Steps.step(
        "sync: SSE-KMS by default, tags, versions",
        () -> {
          s3.putBucketEncryption(
              request ->
                  request
                      .bucket(bucket)
                      .serverSideEncryptionConfiguration(
                          configuration ->
                              configuration.rules(
                                  ServerSideEncryptionRule.builder()
                                      .bucketKeyEnabled(true)
                                      .applyServerSideEncryptionByDefault(
                                          by -> by.sseAlgorithm(ServerSideEncryption.AWS_KMS))
                                      .build())));
          s3.putBucketVersioning(
              request ->
                  request
                      .bucket(bucket)
                      .versioningConfiguration(
                          versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
          var put =
              s3.putObject(
                  request ->
                      request
                          .bucket(bucket)
                          .key(KEY)
                          .tagging(
                              Tagging.builder()
                                  .tagSet(Tag.builder().key("a").value("b c").build())
                                  .build()),
                  RequestBody.fromString("one"));
          Steps.same(ServerSideEncryption.AWS_KMS, put.serverSideEncryption());
          Steps.same(
              "b c",
              s3.getObjectTagging(request -> request.bucket(bucket).key(KEY))
                  .tagSet()
                  .getFirst()
                  .value());
          s3.deleteObject(request -> request.bucket(bucket).key(KEY));
          Steps.same(
              "one",
              s3.getObjectAsBytes(
                      request -> request.bucket(bucket).key(KEY).versionId(put.versionId()))
                  .asUtf8String());
          Steps.same(
              1, s3.listObjectVersions(request -> request.bucket(bucket)).deleteMarkers().size());
        });
    Steps.step(
        "sync: Object Lock",
        () -> {
          s3.createBucket(request -> request.bucket("java-lock").objectLockEnabledForBucket(true));
          var put =
              s3.putObject(
                  request ->
                      request
                          .bucket("java-lock")
                          .key("held")
                          .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON),
                  RequestBody.fromString("held"));
          try {
            s3.deleteObject(
                request -> request.bucket("java-lock").key("held").versionId(put.versionId()));
            throw new AssertionError("deleted");
          } catch (S3Exception expected) {
            Steps.same(403, expected.statusCode());
          }
          s3.putObjectLegalHold(
              request ->
                  request
                      .bucket("java-lock")
                      .key("held")
                      .legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.OFF)));
          s3.deleteObject(
              request -> request.bucket("java-lock").key("held").versionId(put.versionId()));
        });
    Steps.step(
        "presigned PUT and GET",
        () -> {
          try (var presigner =
                  S3Presigner.builder()
                      .endpointOverride(ENDPOINT)
                      .serviceConfiguration(
                          S3Configuration.builder().pathStyleAccessEnabled(true).build())
                      .build();
              var http = HttpClient.newHttpClient()) {
            var put =
                presigner.presignPutObject(
                    request ->
                        request
                            .signatureDuration(Duration.ofMinutes(9))
                            .putObjectRequest(object -> object.bucket(bucket).key(KEY)));
            Steps.same(
                200,
                http.send(
                        HttpRequest.newBuilder(put.url().toURI())
                            .PUT(HttpRequest.BodyPublishers.ofString("by url"))
                            .build(),
                        HttpResponse.BodyHandlers.ofString())
                    .statusCode());
            var get =
                presigner.presignGetObject(
                    request ->
                        request
                            .signatureDuration(Duration.ofMinutes(9))
                            .getObjectRequest(object -> object.bucket(bucket).key(KEY)));
            Steps.same(
                "by url",
                http.send(
                        HttpRequest.newBuilder(get.url().toURI()).build(),
                        HttpResponse.BodyHandlers.ofString())
                    .body());
          }
        });
  }

  private static void directoryBucket(S3Client s3, byte[] large) {
    var bucket = "java--zone1-az1--x-s3";
    Steps.step(
        "sync: directory bucket",
        () -> {
          s3.createBucket(directory(bucket));
          s3.putObject(request -> request.bucket(bucket).key(KEY), RequestBody.fromBytes(large));
          Steps.check(
              Arrays.equals(
                  large,
                  s3.getObjectAsBytes(request -> request.bucket(bucket).key(KEY))
                      .asByteArrayUnsafe()),
              "other bytes");
          Steps.same(
              1, s3.listObjectsV2(request -> request.bucket(bucket).prefix("folder/")).keyCount());
          Steps.check(
              !s3.createSession(request -> request.bucket(bucket))
                  .credentials()
                  .sessionToken()
                  .isEmpty(),
              "no session");
          s3.deleteObject(request -> request.bucket(bucket).key(KEY));
          s3.deleteBucket(request -> request.bucket(bucket));
        });
  }
}
