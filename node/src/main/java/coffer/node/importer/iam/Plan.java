package coffer.node.importer.iam;

import coffer.node.importer.iam.MinioExport.Secret;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the target should have, by the names that it has there.
 *
 * @param policies the documents of managed policies
 * @param groups the policies of each group
 */
record Plan(
    Map<String, String> policies, Map<String, Set<String>> groups, Map<String, User> users) {
  /** The inline policy with which each user may use KMS keys through S3. */
  static final String KMS_POLICY = "sse-kms";

  record User(Set<String> policies, Set<String> groups, List<Key> keys) {}

  record Key(
      String id,
      String user,
      Secret secret,
      boolean active,
      Optional<String> policy,
      Optional<Instant> expiration,
      String description) {
    /** The parameters of ImportAccessKey, among them the secret. */
    Map<String, String> parameters(boolean dryRun) {
      var parameters = new HashMap<String, String>();
      parameters.put("UserName", user);
      parameters.put("AccessKeyId", id);
      parameters.put("SecretAccessKey", secret.value());
      parameters.put("Status", active ? "Active" : "Inactive");
      parameters.put("Description", description);
      parameters.put("DryRun", Boolean.toString(dryRun));
      policy.ifPresent(json -> parameters.put("PolicyDocument", json));
      expiration.ifPresent(time -> parameters.put("Expiration", time.toString()));
      return parameters;
    }

    String shown() {
      return "access key "
          + id
          + " of user "
          + user
          + (active ? "" : ", inactive")
          + (policy.isPresent() ? ", with its own policy" : "")
          + expiration.map(time -> ", until " + time).orElse("");
    }
  }
}
