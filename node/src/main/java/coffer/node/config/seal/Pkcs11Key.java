package coffer.node.config.seal;

import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.kms.rootkey.WrappingKey;
import coffer.kms.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * An AES key in a token of a PKCS#11 module, such as an HSM, by the JDK's provider SunPKCS11. It
 * encrypts the two blocks of a random key by AES-CBC, which every module has: an initialization
 * vector, then the ciphertext. Changes to them are noticed by who uses the key.
 */
public final class Pkcs11Key implements WrappingKey {
  private static final String PROVIDER = "SunPKCS11";
  private static final String CIPHER = "AES/CBC/NoPadding";
  private static final int IV_BYTES = 16;
  private static final int WRAPPED_BYTES = IV_BYTES + 32;

  private final Settings settings;
  private @Nullable Session session;

  /** A PIN that the token refused: after a few more attempts it would lock itself. */
  private String refusedPin = "";

  /**
   * The settings of a key in a token.
   *
   * @param module the module's shared library
   * @param slot unsigned id of the token's slot; empty for the module's first one
   * @param key label of the key
   */
  public record Settings(Path module, OptionalLong slot, String key, Secret pin) {}

  /** A token that is logged in. */
  private record Session(Provider provider, Key key) {}

  public Pkcs11Key(Settings settings) {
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
    var encrypted = run(Cipher.ENCRYPT_MODE, vector, key);
    System.arraycopy(encrypted, 0, wrapped, IV_BYTES, encrypted.length);
    return wrapped;
  }

  @Override
  public synchronized byte[] unwrap(byte[] wrapped) {
    if (wrapped.length != WRAPPED_BYTES) {
      throw new TamperedException("not wrapped by a PKCS#11 key");
    }
    return run(
        Cipher.DECRYPT_MODE,
        Arrays.copyOf(wrapped, IV_BYTES),
        Arrays.copyOfRange(wrapped, IV_BYTES, WRAPPED_BYTES));
  }

  private byte[] run(int mode, byte[] vector, byte[] in) {
    var open = session();
    try {
      var cipher = Cipher.getInstance(CIPHER, open.provider);
      cipher.init(mode, open.key, new IvParameterSpec(vector));
      return cipher.doFinal(in);
    } catch (GeneralSecurityException | ProviderException failed) {
      // A token that was removed needs a new session when it is back.
      session = null;
      throw new UnreachableKeyException(name() + " failed: " + reason(failed), failed);
    }
  }

  private Session session() {
    var open = session;
    if (open == null) {
      open = open();
      session = open;
    }
    return open;
  }

  private Session open() {
    if (!Files.isRegularFile(settings.module)) {
      throw new RootKeyException("the PKCS#11 module " + settings.module + " does not exist");
    }
    var pin = settings.pin.read();
    if (pin.equals(refusedPin)) {
      throw wrongPin();
    }
    try {
      var provider = provider();
      var store = KeyStore.getInstance("PKCS11", provider);
      store.load(null, pin.toCharArray());
      var key = store.getKey(settings.key, null);
      if (key == null) {
        throw new RootKeyException(
            "the token in " + token() + " has no secret key with the label " + settings.key);
      }
      return new Session(provider, key);
    } catch (IOException | GeneralSecurityException | ProviderException failed) {
      if (isWrongPin(failed)) {
        refusedPin = pin;
        throw wrongPin();
      }
      throw new UnreachableKeyException(
          "there is no PKCS#11 token in " + token() + ": " + reason(failed), failed);
    }
  }

  /** The runtime's list of providers may lack this one, which is loaded for this purpose only. */
  private Provider provider() {
    return ServiceLoader.load(Provider.class, ClassLoader.getSystemClassLoader()).stream()
        .filter(found -> found.type().getSimpleName().equals(PROVIDER))
        .findFirst()
        .orElseThrow(
            () -> new RootKeyException("this Java runtime has no module jdk.crypto.cryptoki"))
        .get()
        .configure("--name = coffer\nlibrary = \"" + settings.module + "\"\n" + slotLine());
  }

  /** The provider reads ids of 31 bits only, but also finds a slot by its place in the list. */
  private String slotLine() {
    if (settings.slot.isEmpty()) {
      return "";
    }
    long id = settings.slot.getAsLong();
    if (id >= 0 && id <= Integer.MAX_VALUE) {
      return "slot = " + id + "\n";
    }
    int place = Pkcs11Slots.of(settings.module).indexOf(id);
    if (place < 0) {
      throw new ProviderException("the module has no such slot");
    }
    return "slotListIndex = " + place + "\n";
  }

  private RootKeyException wrongPin() {
    return new RootKeyException(
        "the PKCS#11 token in " + token() + " refuses the PIN of " + settings.pin.source());
  }

  private static boolean isWrongPin(Throwable failed) {
    return codes(failed).filter(code -> code.startsWith("CKR_PIN")).isPresent();
  }

  /** The module's own error code, if there is one: the messages around it say little. */
  private static Optional<String> codes(Throwable failed) {
    for (Throwable each = failed; each != null; each = each.getCause()) {
      var message = String.valueOf(each.getMessage());
      int code = message.indexOf("CKR_");
      if (code >= 0) {
        return Optional.of(message.substring(code).split("[^A-Z0-9_]", 2)[0]);
      }
    }
    return Optional.empty();
  }

  private static String reason(Throwable failed) {
    return codes(failed).orElseGet(() -> Reason.of(failed));
  }
}
