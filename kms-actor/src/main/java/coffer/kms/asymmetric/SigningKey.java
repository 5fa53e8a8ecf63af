package coffer.kms.asymmetric;

import coffer.stage.Reason;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.util.PrivateKeyFactory;

/** A private key in the form of the library that signs with it. */
public sealed interface SigningKey {

  /** A key of RSA or of a curve of NIST. */
  record OfLibrary(CryptoLibrary library, PrivateKey key) implements SigningKey {
    @Override
    public boolean isCurrent() {
      return library == CryptoLibrary.current();
    }

    @Override
    public String toString() {
      return "SigningKey[secret]";
    }
  }

  /** A key of another algorithm. */
  record OfBouncyCastle(AsymmetricKeyParameter key) implements SigningKey {
    @Override
    public boolean isCurrent() {
      return true;
    }

    @Override
    public String toString() {
      return "SigningKey[secret]";
    }
  }

  /** Whether no faster library has been loaded since. */
  boolean isCurrent();

  /**
   * @param privateKey PKCS #8; the caller clears it
   */
  static SigningKey of(byte[] privateKey) {
    return of(privateKey, CryptoLibrary.current());
  }

  static SigningKey of(byte[] privateKey, CryptoLibrary library) {
    try {
      var info = PrivateKeyInfo.getInstance(privateKey);
      var algorithm = info.getPrivateKeyAlgorithm();
      if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption)) {
        return ofLibrary(library, "RSA", privateKey);
      }
      return isNistCurve(algorithm)
          ? ofLibrary(library, "EC", privateKey)
          : new OfBouncyCastle(PrivateKeyFactory.createKey(info));
    } catch (GeneralSecurityException | IOException e) {
      // Without the cause, whose message could quote the key.
      throw new IllegalStateException("a private key cannot be read: " + Reason.kind(e));
    }
  }

  private static SigningKey ofLibrary(CryptoLibrary library, String algorithm, byte[] privateKey)
      throws GeneralSecurityException {
    var key = library.keys(algorithm).generatePrivate(new PKCS8EncodedKeySpec(privateKey));
    return new OfLibrary(library, key);
  }

  /** Whether a key is on P-256, P-384 or P-521, the curves of the JDK. */
  static boolean isNistCurve(AlgorithmIdentifier algorithm) {
    ASN1Encodable curve = algorithm.getParameters();
    return curve != null
        && Set.<ASN1Encodable>of(
                SECObjectIdentifiers.secp256r1,
                SECObjectIdentifiers.secp384r1,
                SECObjectIdentifiers.secp521r1)
            .contains(curve);
  }
}
