package coffer.node.config.seal;

import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.WrappingKey;
import coffer.store.text.PercentCoding;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * A key of the transit secrets engine of HashiCorp Vault or OpenBao. The token needs the capability
 * {@code update} on {@code MOUNT/encrypt/KEY} and {@code MOUNT/decrypt/KEY}.
 */
public final class TransitKey implements WrappingKey {
  private final Settings settings;
  private final VaultClient vault;
  private final TokenRenewal renewal;

  /**
   * Vault would create a deleted key again to encrypt, if the token may, and so undo the deletion.
   */
  private volatile boolean deleted;

  /**
   * The settings of a transit key.
   *
   * @param url of the server
   * @param mount path of the engine
   * @param key name of the key
   * @param namespace empty for the root namespace
   * @param authority PEM file of the authorities to trust; empty for those of the system
   */
  public record Settings(
      URI url,
      String mount,
      String key,
      Secret token,
      Optional<String> namespace,
      Optional<Path> authority) {}

  public TransitKey(Settings settings) {
    this.settings = settings;
    var name = "transit key " + settings.mount + "/" + settings.key + " at " + settings.url;
    vault =
        new VaultClient(
            new JsonService(name, settings.url, settings.authority),
            settings.token,
            settings.namespace);
    renewal = new TokenRenewal(vault, System::nanoTime);
  }

  @Override
  public Kind kind() {
    return Kind.TRANSIT;
  }

  @Override
  public String name() {
    return vault.service().name();
  }

  @Override
  public byte[] wrap(byte[] key) {
    if (deleted) {
      throw new RootKeyException(name() + " has been deleted");
    }
    return text(call("encrypt", "plaintext", Base64.getEncoder().encodeToString(key)), "ciphertext")
        .getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public byte[] unwrap(byte[] wrapped) {
    var ciphertext = new String(wrapped, StandardCharsets.US_ASCII);
    var plaintext = text(call("decrypt", "ciphertext", ciphertext), "plaintext");
    // A node unwraps at its start and then once a minute.
    renewal.renewIfDue();
    try {
      return Base64.getDecoder().decode(plaintext);
    } catch (IllegalArgumentException malformed) {
      throw new RootKeyException(name() + " returned an unexpected response", malformed);
    }
  }

  /** A ciphertext begins with the version of its key, such as {@code vault:v2:}. */
  @Override
  public Age ageOf(byte[] wrapped) {
    return version(wrapped).equals(version(wrap(new byte[1]))) ? Age.CURRENT : Age.OUTDATED;
  }

  private static String version(byte[] wrapped) {
    var text = new String(wrapped, StandardCharsets.US_ASCII);
    return text.substring(0, text.lastIndexOf(':') + 1);
  }

  private String text(JsonNode answer, String member) {
    var text = answer.path("data").path(member).asText("");
    if (text.isEmpty()) {
      throw new RootKeyException(name() + " returned an unexpected response: is it Vault?");
    }
    return text;
  }

  private JsonNode call(String operation, String member, String value) {
    var path =
        PercentCoding.encode(settings.mount + "/" + operation + "/", true)
            + PercentCoding.encode(settings.key, false);
    var answer = vault.post(path, Map.of(member, value));
    if (operation.equals("decrypt")) {
      deleted = VaultClient.reason(answer).contains("key not found");
    }
    if (!answer.isSuccess()) {
      throw refusal(answer);
    }
    return answer.body();
  }

  private RuntimeException refusal(JsonService.Answer answer) {
    var reason = VaultClient.reason(answer);
    if (reason.contains("authentication failed")) {
      return new TamperedException("another transit key encrypted this");
    }
    if (reason.contains("too old")) {
      return new RootKeyException(
          name()
              + " no longer decrypts with the version that sealed the root key: lower its"
              + " min_decryption_version until a node has started, and so sealed it anew");
    }
    return new RootKeyException(
        switch (answer.status()) {
          case 403 -> name() + " is refused to the token of " + settings.token.source() + reason;
          case 404 ->
              name() + " does not exist: there is no transit engine " + settings.mount + reason;
          default -> name() + " refuses, with status " + answer.status() + reason;
        });
  }
}
