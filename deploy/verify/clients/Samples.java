import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Function;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.S3Client;

/** The steps that store a sample of each size, from a file and from a stream, and read it back. */
final class Samples {
  private Samples() {}

  private interface Upload {
    void run(String key, Path file) throws IOException;
  }

  static void roundTrips(String client, S3Client s3, String bucket) throws IOException {
    Function<String, byte[]> download =
        key -> s3.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArrayUnsafe();
    eachSize(
        client + ": putObject of a file",
        (key, file) -> s3.putObject(put -> put.bucket(bucket).key(key), file),
        download);
    eachSize(
        client + ": putObject of a stream",
        (key, file) -> {
          try (var stream = Files.newInputStream(file)) {
            var body = RequestBody.fromInputStream(stream, Files.size(file));
            s3.putObject(put -> put.bucket(bucket).key(key), body);
          }
        },
        download);
  }

  /** Only a client that makes parts can send a stream of unknown length. */
  static void roundTrips(String client, S3AsyncClient s3, String bucket, boolean makesParts)
      throws IOException {
    Function<String, byte[]> download =
        key ->
            s3.getObject(get -> get.bucket(bucket).key(key), AsyncResponseTransformer.toBytes())
                .join()
                .asByteArrayUnsafe();
    eachSize(
        client + ": putObject of a file",
        (key, file) -> s3.putObject(put -> put.bucket(bucket).key(key), file).join(),
        download);
    eachSize(
        client + ": putObject of a stream",
        (key, file) -> {
          var body = AsyncRequestBody.forBlockingInputStream(makesParts ? null : Files.size(file));
          var stored = s3.putObject(put -> put.bucket(bucket).key(key), body);
          try (var stream = Files.newInputStream(file)) {
            body.writeInputStream(stream);
          }
          stored.join();
        },
        download);
  }

  private static void eachSize(String name, Upload upload, Function<String, byte[]> download)
      throws IOException {
    try (var files = Files.newDirectoryStream(Path.of(System.getenv("SAMPLES")))) {
      for (var file : files) {
        var key = name + ", " + file.getFileName() + " bytes";
        Steps.step(
            key,
            () -> {
              upload.run(key, file);
              var seen = download.apply(key);
              Steps.check(Arrays.equals(Files.readAllBytes(file), seen), "other bytes");
            });
      }
    }
  }
}
