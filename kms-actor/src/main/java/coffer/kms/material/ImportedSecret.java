package coffer.kms.material;

import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.ring.KeySpec;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.gm.GMObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;

/**
 * The validation of imported key material: symmetric and HMAC keys have the length of their spec,
 * private keys are of its algorithm and size, in PKCS #8, and consistent.
 */
public final class ImportedSecret {
  /** The bounds of the public exponent in FIPS 186-5, appendix A.1.1. */
  private static final BigInteger EXPONENT_MIN = BigInteger.ONE.shiftLeft(16);

  private static final int EXPONENT_BITS_MAX = 256;
  private static final int PRIME_CERTAINTY = 64;

  /** The algorithm identifier of Ed25519 (RFC 8410). */
  private static final ASN1ObjectIdentifier ED25519 = new ASN1ObjectIdentifier("1.3.101.112");

  private ImportedSecret() {}

  /**
   * Returns the material in the form in which it is stored, equal for all encodings of a key.
   *
   * @throws KmsException IncorrectKeyMaterialException
   */
  public static byte[] of(KeySpec spec, byte[] material) {
    if (!spec.isAsymmetric()) {
      int bytes = spec.bits() / Byte.SIZE;
      if (material.length != bytes) {
        throw new KmsException(
            Code.IncorrectKeyMaterialException,
            "Key material of the spec " + spec + " has " + bytes + " bytes.");
      }
      return material.clone();
    }
    try {
      var info = PrivateKeyInfo.getInstance(material);
      return switch (spec.family()) {
        case RSA -> rsa(spec, info);
        case ELLIPTIC_CURVE, SM2 -> onCurve(spec, info);
        case EDWARDS_CURVE -> ed25519(info);
        case ML_DSA -> mlDsa(spec, info);
        case SYMMETRIC, HMAC -> throw new IllegalArgumentException();
      };
    } catch (IOException | RuntimeException e) {
      // The library reports malformed keys by many unchecked exceptions. Without the cause, whose
      // message could quote the key.
      throw new KmsException(
          Code.IncorrectKeyMaterialException,
          "The key material is not a valid private key of the spec "
              + spec
              + ", unencrypted in PKCS #8 (DER).");
    }
  }

  private static byte[] rsa(KeySpec spec, PrivateKeyInfo info) throws IOException {
    require(
        info.getPrivateKeyAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption));
    var key = RSAPrivateKey.getInstance(info.parsePrivateKey());
    var p = key.getPrime1();
    var q = key.getPrime2();
    var e = key.getPublicExponent();
    var p1 = p.subtract(BigInteger.ONE);
    var q1 = q.subtract(BigInteger.ONE);
    require(key.getModulus().bitLength() == spec.bits());
    require(p.signum() > 0 && q.signum() > 0 && !p.equals(q));
    require(Math.abs(p.bitLength() - q.bitLength()) <= 1);
    require(p.multiply(q).equals(key.getModulus()));
    require(e.testBit(0) && e.compareTo(EXPONENT_MIN) > 0 && e.bitLength() <= EXPONENT_BITS_MAX);
    require(key.getExponent1().equals(key.getPrivateExponent().mod(p1)));
    require(key.getExponent2().equals(key.getPrivateExponent().mod(q1)));
    require(e.multiply(key.getExponent1()).mod(p1).equals(BigInteger.ONE));
    require(e.multiply(key.getExponent2()).mod(q1).equals(BigInteger.ONE));
    require(key.getCoefficient().equals(q.modInverse(p)));
    require(p.isProbablePrime(PRIME_CERTAINTY) && q.isProbablePrime(PRIME_CERTAINTY));
    return new PrivateKeyInfo(
            new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE), key)
        .getEncoded();
  }

  private static byte[] onCurve(KeySpec spec, PrivateKeyInfo info) throws IOException {
    var key = (ECPrivateKeyParameters) PrivateKeyFactory.createKey(info);
    require(
        key.getParameters() instanceof ECNamedDomainParameters named
            && named.getName().equals(curve(spec)));
    var given = ECPrivateKey.getInstance(info.parsePrivateKey()).getPublicKey();
    if (given != null) {
      var point = new FixedPointCombMultiplier().multiply(key.getParameters().getG(), key.getD());
      boolean compressed = given.getBytes().length > 0 && given.getBytes()[0] != 4;
      require(Arrays.equals(given.getBytes(), point.getEncoded(compressed)));
    }
    return PrivateKeyInfoFactory.createPrivateKeyInfo(key).getEncoded();
  }

  private static ASN1ObjectIdentifier curve(KeySpec spec) {
    return switch (spec) {
      case ECC_NIST_P256 -> SECObjectIdentifiers.secp256r1;
      case ECC_NIST_P384 -> SECObjectIdentifiers.secp384r1;
      case ECC_NIST_P521 -> SECObjectIdentifiers.secp521r1;
      case ECC_SECG_P256K1 -> SECObjectIdentifiers.secp256k1;
      case SM2 -> GMObjectIdentifiers.sm2p256v1;
      default -> throw new IllegalArgumentException(spec + " has no named curve");
    };
  }

  private static byte[] ed25519(PrivateKeyInfo info) throws IOException {
    var key = (Ed25519PrivateKeyParameters) PrivateKeyFactory.createKey(info);
    return new PrivateKeyInfo(
            new AlgorithmIdentifier(ED25519), new DEROctetString(key.getEncoded()))
        .getEncoded();
  }

  private static byte[] mlDsa(KeySpec spec, PrivateKeyInfo info) throws IOException {
    var key = (MLDSAPrivateKeyParameters) PrivateKeyFactory.createKey(info);
    require(key.getParameters().getName().equalsIgnoreCase(spec.name().replace('_', '-')));
    require(key.getSeed() != null);
    return PrivateKeyInfoFactory.createPrivateKeyInfo(
            key.withPreferredFormat(MLDSAPrivateKeyParameters.SEED_ONLY))
        .getEncoded();
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException();
    }
  }
}
