package coffer.node.importer.policy;

import coffer.http.s3.access.BucketPolicies;
import coffer.http.s3.access.UserPolicies;
import coffer.policy.PolicyDocument;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The translation of policies. What it returns has passed the checks that a node applies, and never
 * allows a request that the original refuses.
 */
public final class MinioPolicy {
  private static final int BUCKET_BYTES_MAX = 20 * 1024;

  private MinioPolicy() {}

  /** Translates a policy of users, groups or a service account. */
  public static IdentityTranslation ofIdentity(String json) {
    var findings = new Findings();
    var places = new MinioResources(Optional.empty());
    var kept = new ArrayList<Statement>();
    for (var original : PolicyJson.statements(json, findings)) {
      for (var one : new MinioStatement(original, places, findings).translated()) {
        // Coffer's parser takes 32 KiB, and a statement is cut only later.
        var refusal =
            one.resources().stream()
                .map(resource -> one.withResources(List.of(resource)).json())
                .map(single -> PolicyJson.document(List.of(single)))
                .flatMap(single -> PolicyJson.refusal(single, UserPolicies::check).stream())
                .findFirst();
        refusal.ifPresentOrElse(why -> findings.lost(one.allow(), why), () -> kept.add(one));
      }
    }
    return findings.ofIdentity(kept);
  }

  /**
   * Translates the bucket policy of any S3 store, with the meaning that AWS gives it. A policy that
   * needs no change keeps its text.
   *
   * @param account the owner of the bucket in Coffer
   */
  public static Translation ofBucket(String json, String bucket, String account) {
    var findings = new Findings();
    var policy = new S3BucketPolicy(rules(bucket), account, findings);
    var original = PolicyJson.statements(json, findings);
    var kept = original.stream().flatMap(one -> policy.translated(one).stream()).toList();
    boolean same = kept.equals(original) && refusal(json, bucket).isEmpty();
    return same ? findings.ofBucket(Optional.of(json)) : checked(kept, bucket, findings);
  }

  /** Translates a bucket policy of MinIO, which applies it to unsigned requests only. */
  public static Translation ofMinioBucket(String json, String bucket) {
    var findings = new Findings();
    var places = new MinioResources(Optional.of(bucket));
    var kept = new ArrayList<JsonNode>();
    for (var original : PolicyJson.statements(json, findings)) {
      var principal = original.path("Principal");
      var named = PolicyJson.texts(principal.isObject() ? principal.path("AWS") : principal);
      if (named.isEmpty()) {
        findings.lost(PolicyJson.allows(original), "it has no Principal that MinIO reads");
      } else if (!named.contains("*")) {
        findings.notes.add(
            "the statement for " + named + " is left out: MinIO never applies it to a user");
      } else {
        for (var one : new MinioStatement(original, places, findings).translated()) {
          var conditions = Stream.concat(one.conditions().stream(), Stream.of(Condition.ANONYMOUS));
          var statement = one.withConditions(conditions.toList()).json().put("Principal", "*");
          refusal(PolicyJson.document(List.of(statement)), bucket)
              .ifPresentOrElse(why -> findings.lost(one.allow(), why), () -> kept.add(statement));
        }
      }
    }
    return checked(kept, bucket, findings);
  }

  private static Translation checked(List<JsonNode> kept, String bucket, Findings findings) {
    if (kept.isEmpty() || findings.denialLost()) {
      return findings.ofBucket(Optional.empty());
    }
    var document = PolicyJson.document(kept);
    refusal(document, bucket).ifPresent(findings::unusable);
    return findings.ofBucket(Optional.of(document));
  }

  private static Optional<String> refusal(String json, String bucket) {
    return json.getBytes(StandardCharsets.UTF_8).length > BUCKET_BYTES_MAX
        ? Optional.of("a bucket policy may have " + BUCKET_BYTES_MAX + " bytes")
        : PolicyJson.refusal(json, rules(bucket));
  }

  private static Consumer<PolicyDocument> rules(String bucket) {
    return policy -> BucketPolicies.check(policy, MinioResources.PREFIX + bucket, false);
  }
}
