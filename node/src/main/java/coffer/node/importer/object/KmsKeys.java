package coffer.node.importer.object;

import coffer.node.client.Answer;
import coffer.node.config.StartException;
import coffer.node.importer.report.Report;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The target's KMS keys for those of the source: the key with the alias of the same name, which is
 * created if it is missing. So each can still be restricted and revoked by itself.
 */
public final class KmsKeys {
  private static final int KEYS_MAX = 10_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Side target;
  private final String account;
  private final boolean isDryRun;
  private final Report report;
  private final Map<String, Optional<String>> known = new HashMap<>();

  /**
   * @param account the target's
   */
  public KmsKeys(Side target, String account, boolean isDryRun, Report report) {
    this.target = target;
    this.account = account;
    this.isDryRun = isDryRun;
    this.report = report;
  }

  /** The ARN of the key to use; empty if the source names none or {@code aws/s3}. */
  public synchronized Optional<String> of(String sourceKey, boolean ofMinio) {
    var name =
        sourceKey.substring(Math.max(sourceKey.lastIndexOf(':'), sourceKey.lastIndexOf('/')) + 1);
    if (name.isEmpty() || sourceKey.endsWith("alias/aws/s3")) {
      return Optional.empty();
    }
    if (known.size() == KEYS_MAX) {
      known.clear();
    }
    return known.computeIfAbsent(name, _ -> findOrCreate(name, ofMinio));
  }

  private Optional<String> findOrCreate(String name, boolean ofMinio) {
    var alias = "alias/" + name.replaceAll("[^\\w-]", "_");
    try {
      return find(alias).or(() -> create(name, alias, ofMinio));
    } catch (SideFailure failed) {
      throw new StartException("the KMS key " + alias + ": " + failed.getMessage());
    }
  }

  private Optional<String> find(String alias) {
    try {
      return Optional.of(arn(call("DescribeKey", Map.of("KeyId", alias))));
    } catch (SideFailure failed) {
      if (!failed.remote().code().equals("NotFoundException")) {
        throw failed;
      }
      return Optional.empty();
    }
  }

  private Optional<String> create(String name, String alias, boolean ofMinio) {
    report.planned(
        "KMS key %s as the new key %s, %s"
            .formatted(
                name,
                alias,
                ofMinio
                    ? "which the account's users may use through S3, as in MinIO"
                    : "which users may use once their policies allow it"));
    if (isDryRun) {
      return Optional.empty();
    }
    var key = new HashMap<>(Map.of("Description", "Created by coffer import"));
    if (ofMinio) {
      key.put("Policy", policyLikeMinios());
    }
    var arn = arn(call("CreateKey", key));
    try {
      call("CreateAlias", Map.of("AliasName", alias, "TargetKeyId", arn));
      return Optional.of(arn);
    } catch (SideFailure failed) {
      // Another run, or an attempt whose answer was lost, may have made the alias.
      return Optional.of(find(alias).orElseThrow(() -> failed));
    }
  }

  /**
   * In MinIO, whoever may read an object may use its key. The users that come from it rely on that.
   */
  private String policyLikeMinios() {
    return """
    {"Version": "2012-10-17", "Statement": [
      {"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::%1$s:root"}, "Action": "kms:*", "Resource": "*"},
      {"Effect": "Allow", "Principal": {"AWS": "*"}, "Action": ["kms:Decrypt", "kms:GenerateDataKey"], "Resource": "*",
       "Condition": {"StringEquals": {"kms:CallerAccount": "%1$s"}, "StringLike": {"kms:ViaService": "s3.*.amazonaws.com"}}}]}
    """
        .formatted(account);
  }

  private String arn(Answer described) {
    try {
      return JSON.readTree(described.body()).at("/KeyMetadata/Arn").asText();
    } catch (IOException malformed) {
      throw target.broken(malformed);
    }
  }

  private Answer call(String operation, Map<String, String> members) {
    var request = JSON.valueToTree(members).toString().getBytes(StandardCharsets.UTF_8);
    var headers =
        Map.of(
            "x-amz-target",
            "TrentService." + operation,
            "content-type",
            "application/x-amz-json-1.1");
    return target.repeated(
        () ->
            target.once(
                () -> target.client().send("kms", "POST", "/", Map.of(), headers, request)));
  }
}
