package coffer.accidents;

import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** An S3 client that knows what each key may hold. */
final class Client implements AutoCloseable {
  /** In the index, packed, as copies in files, and as shards of the narrow codes and of all. */
  private static final List<Integer> SIZES = List.of(100, 40_000, 540_000, 1_100_000, 2_100_000);

  private static final int FILE_BYTES_MIN = 512 << 10;
  static final int KEYS = 10;
  private static final String BUCKET = "kept";
  private static final int ABSENT = 0;

  private final Server server;

  /** The acknowledged version of each key, and those of later writes that failed. */
  private final Map<Integer, Set<Integer>> versions = new TreeMap<>();

  private int written;
  private URI endpoint;
  private S3Client s3;

  Client(Server server) {
    this.server = server;
  }

  private S3Client s3() throws IOException {
    if (!server.endpoint().equals(endpoint)) {
      close();
      endpoint = server.endpoint();
      s3 =
          S3Client.builder()
              .endpointOverride(endpoint)
              .region(Region.US_EAST_1)
              .credentialsProvider(
                  StaticCredentialsProvider.create(
                      AwsBasicCredentials.create(Server.KEY, Server.SECRET)))
              .overrideConfiguration(client -> client.retryStrategy(AwsRetryStrategy.doNotRetry()))
              .build();
    }
    return s3;
  }

  void createBucket() throws IOException {
    s3().createBucket(request -> request.bucket(BUCKET));
  }

  /** Returns whether it was acknowledged. */
  boolean write(int key) throws IOException {
    int version = ++written;
    return change(
        key,
        version,
        client ->
            client.putObject(
                request -> request.bucket(BUCKET).key("k" + key),
                RequestBody.fromBytes(content(key, version))));
  }

  void delete(int key) throws IOException {
    change(
        key,
        ABSENT,
        client -> client.deleteObject(request -> request.bucket(BUCKET).key("k" + key)));
  }

  private boolean change(int key, int version, Consumer<S3Client> request) throws IOException {
    var possible = versions.computeIfAbsent(key, _ -> new HashSet<>(Set.of(ABSENT)));
    possible.add(version);
    try {
      request.accept(s3());
    } catch (SdkException refused) {
      return false;
    }
    possible.retainAll(Set.of(version));
    return true;
  }

  /** Fails unless every key has what was acknowledged. */
  void readAll() throws IOException {
    for (int key : versions.keySet()) {
      var found = read(key);
      if (versions.get(key).stream()
          .noneMatch(version -> Arrays.equals(found, content(key, version)))) {
        throw new AssertionError(
            "k" + key + (found.length == 0 ? " is gone" : " has other content"));
      }
    }
  }

  private byte[] read(int key) throws IOException {
    try {
      return s3().getObjectAsBytes(request -> request.bucket(BUCKET).key("k" + key))
          .asByteArrayUnsafe();
    } catch (NoSuchKeyException absent) {
      return content(key, ABSENT);
    } catch (SdkException failed) {
      throw new AssertionError("k" + key + " cannot be read", failed);
    }
  }

  /** At most so many blobs should have files. */
  long blobsInFiles() {
    return versions.keySet().stream()
        .filter(key -> size(key) >= FILE_BYTES_MIN && !versions.get(key).equals(Set.of(ABSENT)))
        .count();
  }

  private static int size(int key) {
    return SIZES.get(key % SIZES.size());
  }

  private static byte[] content(int key, int version) {
    var bytes = new byte[version == ABSENT ? 0 : size(key)];
    new SplittableRandom(version).nextBytes(bytes);
    return bytes;
  }

  @Override
  public void close() {
    if (s3 != null) {
      s3.close();
    }
  }
}
