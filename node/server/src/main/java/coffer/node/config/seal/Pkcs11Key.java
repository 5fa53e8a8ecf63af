package coffer.node.config.seal;

import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.kms.rootkey.WrappingKey;
import coffer.node.config.seal.Pkcs11Module.Failure;
import coffer.node.config.seal.Pkcs11Module.Session;
import coffer.node.config.seal.Pkcs11Module.Token;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.BiFunction;

/**
 * An AES key in a token of a PKCS#11 module, such as an HSM. It encrypts the two blocks of a random
 * key by AES-CBC, which every module has: an initialization vector, then the ciphertext. Changes to
 * them are noticed by who uses the key.
 *
 * <p>Each call reads the PIN, logs in and finds the key, so that it fails if a start would.
 */
public final class Pkcs11Key implements WrappingKey {
  private static final int IV_BYTES = 16;
  private static final int WRAPPED_BYTES = IV_BYTES + 32;

  private final Settings settings;
  private final RefusedPins refusedPins;

  /** The PIN of this process's last login, unless that failed. */
  private String acceptedPin = "";

  /**
   * The settings of a key in a token.
   *
   * @param module the module's shared library
   * @param slot unsigned id of the token's slot; empty for the module's first one
   * @param key label of the key
   */
  public record Settings(Path module, OptionalLong slot, String key, Secret pin) {}

  public Pkcs11Key(Settings settings, RefusedPins refusedPins) {
    this.refusedPins = refusedPins;
    this.settings = settings;
  }

  @Override
  public Kind kind() {
    return Kind.PKCS11;
  }

  @Override
  public String name() {
    return "PKCS#11 key " + settings.key + " in " + token();
  }

  private String token() {
    return settings.module
        + (settings.slot.isPresent()
            ? ", slot " + Long.toUnsignedString(settings.slot.getAsLong())
            : "");
  }

  @Override
  public synchronized byte[] wrap(byte[] key) {
    var wrapped = new byte[WRAPPED_BYTES];
    var vector = new byte[IV_BYTES];
    new SecureRandom().nextBytes(vector);
    System.arraycopy(vector, 0, wrapped, 0, IV_BYTES);
    var encrypted = use((session, handle) -> session.encrypt(handle, vector, key));
    System.arraycopy(encrypted, 0, wrapped, IV_BYTES, encrypted.length);
    return wrapped;
  }

  @Override
  public synchronized byte[] unwrap(byte[] wrapped) {
    if (wrapped.length != WRAPPED_BYTES) {
      throw new TamperedException("not wrapped by a PKCS#11 key");
    }
    var vector = Arrays.copyOf(wrapped, IV_BYTES);
    var blocks = Arrays.copyOfRange(wrapped, IV_BYTES, WRAPPED_BYTES);
    return use((session, handle) -> session.decrypt(handle, vector, blocks));
  }

  private byte[] use(BiFunction<Session, Long, byte[]> work) {
    if (!Files.isRegularFile(settings.module)) {
      throw new RootKeyException("the PKCS#11 module " + settings.module + " does not exist");
    }
    var pin = settings.pin.read();
    try {
      return Pkcs11Module.with(
          settings.module,
          module -> {
            long slot = slot(module);
            var token = module.token(slot);
            try (var session = module.open(slot)) {
              if (token.needsLogin()) {
                logIn(session, token, pin);
              }
              return work.apply(session, find(session));
            }
          });
    } catch (Failure failed) {
      throw new UnreachableKeyException(name() + " cannot be used: " + failed.getMessage(), failed);
    }
  }

  private long slot(Pkcs11Module module) {
    return module.slots().stream()
        .filter(id -> settings.slot.orElse(id) == id)
        .findFirst()
        .orElseThrow(() -> new Failure("the module has no such slot"));
  }

  private void logIn(Session session, Token token, String pin) {
    var subject = "the PKCS#11 token in " + token();
    var refusal = subject + " refuses the PIN of " + settings.pin.source();
    if (token.isLocked()) {
      throw new RefusedPinException(subject + " is locked: its security officer must unlock it");
    }
    refusedPins.requireUntried(token.identity(), pin, refusal);
    // If the token has a new PIN, the checks of all nodes together would lock it within a minute.
    if (token.countsFailedLogin() && pin.equals(acceptedPin)) {
      throw new RootKeyException(
          subject
              + " has had a failed login, so its PIN may have changed. This node tries none until "
              + settings.pin.source()
              + " changes or anybody logs in");
    }
    try {
      session.logIn(pin);
    } catch (Failure failed) {
      if (!failed.isAboutPin()) {
        throw failed;
      }
      acceptedPin = "";
      throw refusedPins.add(token.identity(), pin, refusal + " (" + failed.getMessage() + ")");
    }
    acceptedPin = pin;
  }

  private long find(Session session) {
    var keys = session.secretKeys(settings.key);
    if (keys.size() != 1) {
      throw new RootKeyException(
          "the token in %s has %s secret key with the label %s"
              .formatted(token(), keys.isEmpty() ? "no" : "more than one", settings.key));
    }
    return keys.getFirst();
  }
}
