package coffer.bench.wire;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A server or cluster, and the parameters of requests to it.
 *
 * @param name in reports
 * @param endpoints over which connections are distributed
 * @param bucket the bucket; names that end in {@code --x-s3} are those of directory buckets, used
 *     with sessions
 * @param signBodies whether the SHA-256 of bodies is signed; otherwise {@code UNSIGNED-PAYLOAD}
 */
public record Target(
    String name,
    List<Endpoint> endpoints,
    String bucket,
    String region,
    Credentials credentials,
    Encryption encryption,
    boolean signBodies) {

  public Target {
    endpoints = List.copyOf(endpoints);
  }

  /** Returns the bucket to use at an endpoint. */
  String bucketAt(Endpoint endpoint) {
    return endpoint.bucket().isEmpty() ? bucket : endpoint.bucket();
  }

  /** Returns the numbers of the endpoints of each bucket, in order. */
  public List<List<Integer>> endpointsByBucket() {
    return List.copyOf(
        IntStream.range(0, endpoints.size())
            .boxed()
            .collect(
                Collectors.groupingBy(
                    number -> bucketAt(endpoints.get(number)),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values());
  }

  /** Whether a bucket is a directory bucket. */
  static boolean isDirectory(String bucket) {
    return bucket.endsWith("--x-s3");
  }

  /** Describes the target in one line. */
  public String describe() {
    return "%s, bucket %s, SSE %s, bodies %s"
        .formatted(
            endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(" ")),
            bucket,
            encryption.word(),
            signBodies ? "signed" : "not signed");
  }

  /** Returns the target with another bucket. */
  public Target in(String other) {
    return new Target(name, endpoints, other, region, credentials, encryption, signBodies);
  }

  /** Returns a target with the same parameters for another server. */
  public Target at(String otherName, List<Endpoint> others) {
    return new Target(otherName, others, bucket, region, credentials, encryption, signBodies);
  }
}
