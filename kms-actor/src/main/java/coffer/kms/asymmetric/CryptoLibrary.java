package coffer.kms.asymmetric;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.Signature;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.crypto.Cipher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An implementation of RSA and of the curves of NIST: Amazon Corretto Crypto Provider where its
 * native library loads, else the JDK, which takes twice the time for RSA and ten times for P-256.
 * The envelope uses the same provider for the second layer of DSSE-KMS.
 *
 * @param provider empty for the JDK
 */
public record CryptoLibrary(Optional<Provider> provider) {
  static final CryptoLibrary JDK = new CryptoLibrary(Optional.empty());

  private static final String NATIVE =
      "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";
  private static final Logger LOG = LoggerFactory.getLogger(CryptoLibrary.class);

  /** Loading takes about a second, and starts with the first use of this class. */
  private static final CompletableFuture<CryptoLibrary> FASTEST =
      CompletableFuture.supplyAsync(CryptoLibrary::load);

  /** The fastest library that has been loaded. Never blocks. */
  public static CryptoLibrary current() {
    return FASTEST.getNow(JDK);
  }

  /** The fastest library, when it has been loaded. */
  public static CompletionStage<CryptoLibrary> fastest() {
    return FASTEST;
  }

  private static CryptoLibrary load() {
    try (var _ = new UnpackFolder("com.amazon.corretto.crypto.provider.tmpdir")) {
      var found =
          ServiceLoader.load(Provider.class).stream()
              .filter(provider -> provider.type().getName().equals(NATIVE))
              .findFirst()
              .map(ServiceLoader.Provider::get)
              // It has no algorithms if its library does not load.
              .filter(provider -> provider.getService("Signature", "NONEwithECDSA") != null);
      LOG.info(
          "RSA and ECDSA are calculated by {}", found.map(Provider::getName).orElse("the JDK"));
      return new CryptoLibrary(found);
    } catch (ServiceConfigurationError | LinkageError failed) {
      LOG.warn("RSA and ECDSA are calculated by the JDK, because a faster library failed", failed);
      return JDK;
    }
  }

  KeyPairGenerator generator(String algorithm) throws GeneralSecurityException {
    return provider.isPresent()
        ? KeyPairGenerator.getInstance(algorithm, provider.get())
        : KeyPairGenerator.getInstance(algorithm);
  }

  KeyFactory keys(String algorithm) throws GeneralSecurityException {
    return provider.isPresent()
        ? KeyFactory.getInstance(algorithm, provider.get())
        : KeyFactory.getInstance(algorithm);
  }

  Cipher cipher(String transformation) throws GeneralSecurityException {
    return provider.isPresent()
        ? Cipher.getInstance(transformation, provider.get())
        : Cipher.getInstance(transformation);
  }

  Signature signature(String algorithm) throws GeneralSecurityException {
    return provider.isPresent()
        ? Signature.getInstance(algorithm, provider.get())
        : Signature.getInstance(algorithm);
  }
}
