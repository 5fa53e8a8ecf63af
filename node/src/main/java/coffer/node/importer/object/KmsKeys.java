package coffer.node.importer.object;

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
 * The target's KMS keys for those of the source: the key with the alias of the same name, or else
 * the account's key for S3, which all its users may use, as all users of MinIO may use its keys.
 */
public final class KmsKeys {
  private static final int KEYS_MAX = 10_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Side target;
  private final Report report;
  private final Map<String, Optional<String>> known = new HashMap<>();

  public KmsKeys(Side target, Report report) {
    this.target = target;
    this.report = report;
  }

  /** The ARN of the key to use; empty for {@code aws/s3}. */
  public synchronized Optional<String> of(String sourceKey) {
    var name =
        sourceKey.substring(Math.max(sourceKey.lastIndexOf(':'), sourceKey.lastIndexOf('/')) + 1);
    if (name.isEmpty()) {
      return Optional.empty();
    }
    if (known.size() == KEYS_MAX) {
      known.clear();
    }
    return known.computeIfAbsent(name, this::find);
  }

  private Optional<String> find(String name) {
    var alias = "alias/" + name.replaceAll("[^\\w-]", "_");
    var request =
        JSON.createObjectNode().put("KeyId", alias).toString().getBytes(StandardCharsets.UTF_8);
    var headers =
        Map.of(
            "x-amz-target",
            "TrentService.DescribeKey",
            "content-type",
            "application/x-amz-json-1.1");
    try {
      var answer =
          target.repeated(
              () ->
                  target.once(
                      () -> target.client().send("kms", "POST", "/", Map.of(), headers, request)));
      return Optional.of(JSON.readTree(answer.body()).at("/KeyMetadata/Arn").asText());
    } catch (SideFailure failed) {
      if (!failed.remote().code().equals("NotFoundException")) {
        throw new StartException("the KMS key " + alias + ": " + failed.getMessage());
      }
      report.note("KMS key " + name, "the target has no " + alias + ", so aws/s3 takes its place");
      return Optional.empty();
    } catch (IOException malformed) {
      throw target.broken(malformed);
    }
  }
}
