package coffer.node.object.dependents;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamCall;
import coffer.iam.operation.KeyDependentsHost;
import coffer.kms.service.S3Keys;
import coffer.node.index.ObjectIndex;
import coffer.node.object.dependents.KeySearch.Position;
import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.text.PercentCoding;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The operation ListKeyDependents: its parameters and its answer. */
public record KeyDependents(ObjectIndex index, S3Keys keys) implements KeyDependentsHost {
  private static final int KEY_ID_CHARS_MAX = 2048;
  private static final int MARKER_CHARS_MAX = 12_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** It names the key, to which an alias might no longer point. */
  record Marker(@Nullable String keyArn, @Nullable Position position) {}

  @Override
  public CompletionStage<Fields> list(IamCall call) {
    var keyId = call.parameters().required("KeyId", KEY_ID_CHARS_MAX);
    var arn =
        keys.arn(keyId, call.caller().account())
            .orElseThrow(
                () ->
                    new IamException(
                        Code.NoSuchEntity,
                        "The key %s cannot be found. Name a key of another account by its ARN."
                            .formatted(keyId)));
    var position =
        call.parameters()
            .optional("Marker", MARKER_CHARS_MAX)
            .map(marker -> position(marker, arn))
            .orElse(Position.START);
    return new KeySearch(index, arn, bucket -> defaultKey(bucket).filter(arn::equals).isPresent())
        .from(position)
        .handle(
            (page, failure) -> {
              if (failure != null) {
                throw new IamException(
                    Code.ServiceUnavailable, "Not all buckets can be read: " + Reason.of(failure));
              }
              return new Fields()
                  .with("KeyArn", arn)
                  .with("Dependents", page.found().stream().map(KeyDependents::shown).toList())
                  .with("Examined", page.examined())
                  .with("IsTruncated", page.next().isPresent())
                  .with("Marker", page.next().map(next -> marker(arn, next)));
            });
  }

  private Optional<String> defaultKey(Bucket bucket) {
    var encryption = bucket.encryption();
    return encryption.algorithm().usesKms()
        ? keys.arn(encryption.kmsMasterKeyId().orElse("alias/aws/s3"), bucket.account())
        : Optional.empty();
  }

  /** Keys are percent-encoded, since XML cannot hold all of them. */
  private static Fields shown(KeySearch.Dependent dependent) {
    return new Fields()
        .with("Kind", dependent.kind().name().toLowerCase(Locale.ROOT))
        .with("Account", dependent.bucket().account())
        .with("Bucket", dependent.bucket().name())
        .with("Key", PercentCoding.encode(dependent.key(), true))
        .with("Id", PercentCoding.encode(dependent.id(), true));
  }

  private static String marker(String arn, Position position) {
    try {
      var json = JSON.writeValueAsBytes(new Marker(arn, position));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(json);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("a marker holds texts", impossible);
    }
  }

  private static Position position(String marker, String arn) {
    try {
      var read = JSON.readValue(Base64.getUrlDecoder().decode(marker), Marker.class);
      var position = read == null || !arn.equals(read.keyArn()) ? null : read.position();
      if (position == null) {
        throw invalidMarker();
      }
      return position;
    } catch (IOException | IllegalArgumentException other) {
      throw invalidMarker();
    }
  }

  private static IamException invalidMarker() {
    return new IamException(Code.InvalidInput, "Marker is not from a search for this key.");
  }
}
