package coffer.kms.asymmetric;

import coffer.stage.Reason;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;

/**
 * The signing and verification with every algorithm of the KMS API.
 *
 * <p>Messages must be of a type that the algorithm {@linkplain SigningAlgorithm#accepts accepts},
 * and digests of {@linkplain SigningAlgorithm#digestBytes its size}.
 */
public final class Signatures {
  private Signatures() {}

  /**
   * @param key of a spec that the algorithm supports
   * @return the signature as AWS KMS encodes it
   */
  public static byte[] sign(
      SigningAlgorithm algorithm,
      MessageType type,
      byte[] message,
      SigningKey key,
      SecureRandom random) {
    try {
      return switch (algorithm.scheme()) {
        case RSA_PKCS1, RSA_PSS ->
            RsaSignatures.sign(
                algorithm, digest(algorithm, type, message), (SigningKey.OfLibrary) key, random);
        case ECDSA -> EcdsaSignatures.sign(digest(algorithm, type, message), key, random);
        case ED25519, ED25519_PH -> EdwardsSignatures.sign(algorithm, message, parameters(key));
        case ML_DSA -> MlDsaSignatures.sign(type, message, parameters(key), random);
        case SM2 -> Sm2Signatures.sign(type, message, parameters(key), random);
      };
    } catch (GeneralSecurityException | IOException e) {
      // Without the cause, whose message could quote the key.
      throw new IllegalStateException(algorithm + " failed to sign: " + Reason.kind(e));
    }
  }

  private static AsymmetricKeyParameter parameters(SigningKey key) {
    return ((SigningKey.OfBouncyCastle) key).key();
  }

  /**
   * @param signature any bytes
   * @param publicKey SubjectPublicKeyInfo, of a spec that the algorithm supports
   */
  public static boolean verify(
      SigningAlgorithm algorithm,
      MessageType type,
      byte[] message,
      byte[] signature,
      byte[] publicKey) {
    return verify(algorithm, type, message, signature, publicKey, CryptoLibrary.current());
  }

  static boolean verify(
      SigningAlgorithm algorithm,
      MessageType type,
      byte[] message,
      byte[] signature,
      byte[] publicKey,
      CryptoLibrary library) {
    try {
      return switch (algorithm.scheme()) {
        case RSA_PKCS1, RSA_PSS ->
            RsaSignatures.verify(
                algorithm, digest(algorithm, type, message), signature, publicKey, library);
        case ECDSA ->
            EcdsaSignatures.verify(digest(algorithm, type, message), signature, publicKey, library);
        case ED25519, ED25519_PH ->
            EdwardsSignatures.verify(algorithm, message, signature, publicKey);
        case ML_DSA -> MlDsaSignatures.verify(type, message, signature, publicKey);
        case SM2 -> Sm2Signatures.verify(type, message, signature, publicKey);
      };
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(algorithm + " failed to verify", e);
    }
  }

  private static byte[] digest(SigningAlgorithm algorithm, MessageType type, byte[] message) {
    return type == MessageType.RAW ? algorithm.hash().function().digest(message) : message;
  }
}
