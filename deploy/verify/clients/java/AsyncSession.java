import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.model.*;
import software.amazon.awssdk.transfer.s3.S3TransferManager;

/** The part of the session with asynchronous clients and the Transfer Manager. */
final class AsyncSession {
  private AsyncSession() {}

  static void run(String client, S3AsyncClient s3, Path file, byte[] large) {
    var general = client.toLowerCase().replace(' ', '-') + "-bucket";
    // The CRT client opens no sessions at an IP address.
    var buckets =
        client.equals("CRT") ? List.of(general) : List.of(general, general + "--zone1-az1--x-s3");
    for (var bucket : buckets) {
      var name = client + (bucket.endsWith("--x-s3") ? " (directory bucket): " : ": ");
      Steps.step(
          name + "createBucket",
          () ->
              s3.createBucket(
                      bucket.equals(general)
                          ? request -> request.bucket(bucket)
                          : Session.directory(bucket))
                  .join());
      Steps.step(
          name + "putObject of a file, getObject",
          () -> {
            s3.putObject(
                    request -> request.bucket(bucket).key(Session.KEY),
                    AsyncRequestBody.fromFile(file))
                .join();
            ResponseBytes<GetObjectResponse> got =
                s3.getObject(
                        request -> request.bucket(bucket).key(Session.KEY),
                        AsyncResponseTransformer.toBytes())
                    .join();
            Steps.check(Arrays.equals(large, got.asByteArrayUnsafe()), "other bytes");
          });
      // Only clients that make parts can send a stream of unknown length.
      var length = client.equals("async") ? Long.valueOf(large.length) : null;
      Steps.step(
          name + "putObject of a stream",
          () -> {
            var body = AsyncRequestBody.forBlockingInputStream(length);
            var put = s3.putObject(request -> request.bucket(bucket).key("stream"), body);
            try {
              body.writeInputStream(new ByteArrayInputStream(large));
            } catch (RuntimeException | Error refused) {
              put.join();
              throw refused;
            }
            put.join();
            Steps.same(
                (long) large.length,
                s3.headObject(request -> request.bucket(bucket).key("stream"))
                    .join()
                    .contentLength());
          });
      Steps.step(
          name + "copyObject",
          () -> {
            s3.copyObject(
                    request ->
                        request
                            .sourceBucket(bucket)
                            .sourceKey(Session.KEY)
                            .destinationBucket(bucket)
                            .destinationKey("copy"))
                .join();
            Steps.same(
                (long) large.length,
                s3.headObject(request -> request.bucket(bucket).key("copy"))
                    .join()
                    .contentLength());
          });
      Steps.step(
          name + "listObjectsV2, deleteObject, deleteBucket",
          () -> {
            for (var object :
                s3.listObjectsV2(request -> request.bucket(bucket)).join().contents()) {
              s3.deleteObject(request -> request.bucket(bucket).key(object.key())).join();
            }
            s3.deleteBucket(request -> request.bucket(bucket)).join();
          });
    }
  }

  static void transfer(String name, S3AsyncClient s3, Path file) {
    var bucket = name.toLowerCase().replace(' ', '-');
    try (var manager = S3TransferManager.builder().s3Client(s3).build()) {
      Steps.step(
          name + ": uploadFile, downloadFile",
          () -> {
            s3.createBucket(request -> request.bucket(bucket)).join();
            manager
                .uploadFile(
                    request ->
                        request
                            .source(file)
                            .putObjectRequest(put -> put.bucket(bucket).key(Session.KEY)))
                .completionFuture()
                .join();
            var back = Path.of(bucket + ".bin");
            manager
                .downloadFile(
                    request ->
                        request
                            .destination(back)
                            .getObjectRequest(get -> get.bucket(bucket).key(Session.KEY)))
                .completionFuture()
                .join();
            Steps.same(-1L, Files.mismatch(file, back));
          });
      Steps.step(
          name + ": pause, resume",
          () -> {
            var upload =
                manager.uploadFile(
                    request ->
                        request
                            .source(file)
                            .putObjectRequest(put -> put.bucket(bucket).key("paused")));
            manager.resumeUploadFile(upload.pause()).completionFuture().join();
            Steps.same(
                Files.size(file),
                s3.headObject(request -> request.bucket(bucket).key("paused"))
                    .join()
                    .contentLength());
          });
      Steps.step(
          name + ": uploadDirectory, downloadDirectory, copy",
          () -> {
            var folder = Files.createDirectories(Path.of(bucket + "-up", "deep")).getParent();
            for (int i = 0; i < 20; i++) {
              Files.writeString(folder.resolve("deep/ñ " + i), "text " + i, UTF_8);
            }
            Steps.same(
                0,
                manager
                    .uploadDirectory(
                        request -> request.source(folder).bucket(bucket).s3Prefix("tree"))
                    .completionFuture()
                    .join()
                    .failedTransfers()
                    .size());
            var down = Path.of(bucket + "-down");
            Steps.same(
                0,
                manager
                    .downloadDirectory(
                        request ->
                            request
                                .destination(down)
                                .bucket(bucket)
                                .listObjectsV2RequestTransformer(list -> list.prefix("tree/")))
                    .completionFuture()
                    .join()
                    .failedTransfers()
                    .size());
            Steps.same("text 7", Files.readString(down.resolve("deep/ñ 7")));
            manager
                .copy(
                    request ->
                        request.copyObjectRequest(
                            copy ->
                                copy.sourceBucket(bucket)
                                    .sourceKey(Session.KEY)
                                    .destinationBucket(bucket)
                                    .destinationKey("copy")))
                .completionFuture()
                .join();
          });
    }
  }
}
