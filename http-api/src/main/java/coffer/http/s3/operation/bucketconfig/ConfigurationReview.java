package coffer.http.s3.operation.bucketconfig;

import coffer.http.error.S3Exception;
import coffer.http.s3.configuration.CorsConfiguration;
import coffer.http.s3.configuration.LifecycleRequest;
import coffer.http.s3.configuration.WebsiteConfiguration;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The check of stored bucket configurations against the current validation rules. Configurations
 * accepted by an earlier release stay in force, but are reported to the operator if they are now
 * invalid.
 */
public final class ConfigurationReview {
  /** The configurations that are stored as submitted, with their current validation. */
  private static final List<Part> PARTS =
      List.of(
          new Part("policy", Bucket::policy, PolicyKind::check),
          new Part(
              "lifecycle configuration",
              Bucket::lifecycle,
              (bucket, body) -> LifecycleRequest.check(bucket.kind(), body)),
          new Part(
              "CORS configuration", Bucket::cors, (bucket, body) -> CorsConfiguration.check(body)),
          new Part(
              "website configuration",
              bucket -> bucket.document(WebsiteConfiguration.NAME),
              (bucket, body) -> WebsiteConfiguration.check(body)));

  private ConfigurationReview() {}

  /**
   * A configuration that is invalid under the current rules.
   *
   * @param part for example {@code lifecycle configuration}
   * @param refusal the error message that a PUT would return
   */
  public record Finding(String part, String refusal) {}

  private record Part(String name, Text text, Judgement judgement) {}

  private interface Text {
    Optional<String> of(Bucket bucket);
  }

  /** Fails with {@link S3Exception} if the configuration is invalid. */
  private interface Judgement {
    void check(Bucket bucket, byte[] body);
  }

  /** Whether a bucket, or its outline, has any of the configurations that are checked. */
  public static boolean concerns(Bucket bucket) {
    return PARTS.stream().anyMatch(part -> part.text.of(bucket).isPresent());
  }

  /** Returns the invalid configurations of a bucket, usually none. */
  public static List<Finding> of(Bucket bucket) {
    var findings = new ArrayList<Finding>();
    for (var part : PARTS) {
      part.text
          .of(bucket)
          .flatMap(text -> refusal(part, bucket, text))
          .ifPresent(refusal -> findings.add(new Finding(part.name, refusal)));
    }
    return findings;
  }

  private static Optional<String> refusal(Part part, Bucket bucket, String text) {
    try {
      part.judgement.check(bucket, text.getBytes(StandardCharsets.UTF_8));
      return Optional.empty();
    } catch (S3Exception | StoreException refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }
}
