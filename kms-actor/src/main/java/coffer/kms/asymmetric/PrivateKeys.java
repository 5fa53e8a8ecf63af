package coffer.kms.asymmetric;

import coffer.kms.ring.KeySpec;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.gm.GMObjectIdentifiers;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.crypto.AsymmetricCipherKeyPairGenerator;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.generators.MLDSAKeyPairGenerator;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.MLDSAKeyGenerationParameters;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;

/**
 * The generation of private keys, encoded in PKCS #8 (RFC 5208). Keys of ML-DSA consist of their
 * seed (RFC 9881).
 */
public final class PrivateKeys {
  private PrivateKeys() {}

  /**
   * Generates a key pair and returns its private key, from which {@link PublicKeys} derives the
   * public one. Takes up to seconds for RSA.
   *
   * @param spec an asymmetric one
   * @return PKCS #8, which the caller clears
   */
  public static byte[] generate(KeySpec spec, SecureRandom random) {
    return switch (spec.family()) {
      case RSA ->
          by(
              CryptoLibrary.current(),
              "RSA",
              new RSAKeyGenParameterSpec(spec.bits(), RSAKeyGenParameterSpec.F4),
              random);
      case ELLIPTIC_CURVE ->
          spec == KeySpec.ECC_SECG_P256K1
              ? onCurve(SECObjectIdentifiers.secp256k1, random)
              : by(
                  CryptoLibrary.JDK,
                  "EC",
                  new ECGenParameterSpec("secp" + spec.bits() + "r1"),
                  random);
      case EDWARDS_CURVE -> by(CryptoLibrary.JDK, "Ed25519", NamedParameterSpec.ED25519, random);
      case SM2 -> onCurve(GMObjectIdentifiers.sm2p256v1, random);
      case ML_DSA -> mlDsa(spec, random);
      case SYMMETRIC, HMAC -> throw new IllegalArgumentException(spec + " has no private key");
    };
  }

  private static byte[] by(
      CryptoLibrary library,
      String algorithm,
      AlgorithmParameterSpec parameters,
      SecureRandom random) {
    try {
      var generator = library.generator(algorithm);
      generator.initialize(parameters, random);
      return generator.generateKeyPair().getPrivate().getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(library + " cannot generate " + algorithm + " keys", e);
    }
  }

  /** Generates a key on a curve that the JDK lacks. */
  private static byte[] onCurve(ASN1ObjectIdentifier curve, SecureRandom random) {
    var generator = new ECKeyPairGenerator();
    generator.init(new ECKeyGenerationParameters(ECNamedDomainParameters.lookup(curve), random));
    return encoded(privateKey(generator));
  }

  private static byte[] mlDsa(KeySpec spec, SecureRandom random) {
    var generator = new MLDSAKeyPairGenerator();
    generator.init(new MLDSAKeyGenerationParameters(random, parameters(spec)));
    var key = (MLDSAPrivateKeyParameters) privateKey(generator);
    return encoded(key.withPreferredFormat(MLDSAPrivateKeyParameters.SEED_ONLY));
  }

  private static MLDSAParameters parameters(KeySpec spec) {
    return switch (spec) {
      case ML_DSA_44 -> MLDSAParameters.ml_dsa_44;
      case ML_DSA_65 -> MLDSAParameters.ml_dsa_65;
      case ML_DSA_87 -> MLDSAParameters.ml_dsa_87;
      default -> throw new IllegalArgumentException(spec + " is not a spec of ML-DSA");
    };
  }

  private static AsymmetricKeyParameter privateKey(AsymmetricCipherKeyPairGenerator generator) {
    return generator.generateKeyPair().getPrivate();
  }

  private static byte[] encoded(AsymmetricKeyParameter key) {
    try {
      return PrivateKeyInfoFactory.createPrivateKeyInfo(key).getEncoded();
    } catch (IOException e) {
      throw new IllegalStateException("a new private key cannot be encoded", e);
    }
  }
}
