package coffer.node.config.seal;

import coffer.http.auth.sigv4.RequestSigner;
import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.kms.rootkey.WrappingKey;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A symmetric key of a service with the KMS API: AWS's, or another Coffer. The credentials need the
 * permissions {@code kms:Encrypt} and {@code kms:Decrypt}.
 */
public final class KmsKey implements WrappingKey {
  /** Names the purpose in the other service's audit log, and can be required by its policies. */
  private static final Map<String, String> CONTEXT = Map.of("coffer", "root-key");

  private static final Set<String> PASSING =
      Set.of(
          "ThrottlingException",
          "DependencyTimeoutException",
          "KeyUnavailableException",
          "ServiceUnavailableException");

  private static final Set<String> OTHER_KEY =
      Set.of("IncorrectKeyException", "InvalidCiphertextException");

  private final Settings settings;
  private final JsonService service;

  /**
   * The settings of a KMS key.
   *
   * @param url of the service
   * @param key id, ARN or alias
   * @param credentialsFile empty for the variables of {@code environment}
   * @param environment may have credentials as the AWS CLI takes them
   * @param authority PEM file of the authorities to trust; empty for those of the system
   */
  public record Settings(
      URI url,
      String region,
      String key,
      Optional<Path> credentialsFile,
      Map<String, String> environment,
      Optional<Path> authority) {
    @Override
    public String toString() {
      return "Settings[" + url + ", " + key + "]";
    }
  }

  public KmsKey(Settings settings) {
    this.settings = settings;
    service =
        new JsonService(
            "KMS key " + settings.key + " at " + settings.url, settings.url, settings.authority);
  }

  @Override
  public Kind kind() {
    return Kind.KMS;
  }

  @Override
  public String name() {
    return service.name();
  }

  @Override
  public byte[] wrap(byte[] key) {
    var answer = call("Encrypt", Map.of("KeyId", settings.key, "Plaintext", key));
    return bytes(answer, "CiphertextBlob");
  }

  /** After an alias has moved, only the ciphertext still knows its key. */
  @Override
  public byte[] unwrap(byte[] wrapped) {
    var members =
        isAlias()
            ? Map.of("CiphertextBlob", wrapped)
            : Map.of("KeyId", settings.key, "CiphertextBlob", wrapped);
    return bytes(call("Decrypt", members), "Plaintext");
  }

  @Override
  public Age ageOf(byte[] wrapped) {
    try {
      if (isAlias()) {
        call("Decrypt", Map.of("KeyId", settings.key, "CiphertextBlob", wrapped));
      }
      return Age.CURRENT;
    } catch (TamperedException moved) {
      return Age.OUTDATED;
    }
  }

  private boolean isAlias() {
    return settings.key.startsWith("alias/") || settings.key.contains(":alias/");
  }

  private byte[] bytes(JsonNode answer, String member) {
    try {
      var bytes = Base64.getDecoder().decode(answer.path(member).asText(""));
      if (bytes.length > 0) {
        return bytes;
      }
    } catch (IllegalArgumentException malformed) {
      // Reported in the same way.
    }
    throw new RootKeyException(name() + " returned an unexpected response: is it a KMS?");
  }

  private JsonNode call(String operation, Map<String, ?> members) {
    var request = new HashMap<String, Object>(members);
    request.put("EncryptionContext", CONTEXT);
    var body = JsonService.json(request);
    var answer = service.post("/", signed(operation, body), body);
    if (!answer.isSuccess()) {
      throw refusal(answer);
    }
    return answer.body();
  }

  private Map<String, String> signed(String operation, byte[] body) {
    var credentials = credentials();
    var signer =
        new RequestSigner(
            credentials.accessKeyId(),
            credentials.secret(),
            credentials.sessionToken(),
            settings.region,
            "kms");
    var headers = new HashMap<String, String>();
    headers.put("host", settings.url.getRawAuthority());
    headers.put("content-type", "application/x-amz-json-1.1");
    headers.put("x-amz-target", "TrentService." + operation);
    return signer.sign("POST", "/", "", headers, body, Clock.systemUTC().instant());
  }

  private AwsCredentials credentials() {
    return settings
        .credentialsFile
        .map(file -> AwsCredentials.parse(Secret.in(file).read(), file.toString()))
        .orElseGet(
            () -> AwsCredentials.of(settings.environment, "credentials-file or the environment"));
  }

  private RuntimeException refusal(JsonService.Answer answer) {
    var type = answer.body().path("__type").asText("");
    var error = type.substring(type.indexOf('#') + 1);
    var text = answer.body().path("message");
    var reason = JsonService.reason(text.isMissingNode() ? answer.body().path("Message") : text);
    if (OTHER_KEY.contains(error)) {
      return new TamperedException("another KMS key encrypted this");
    }
    var message = name() + " refuses: " + (error.isEmpty() ? answer.status() : error) + reason;
    return PASSING.contains(error)
        ? new UnreachableKeyException(message, null)
        : new RootKeyException(message);
  }
}
