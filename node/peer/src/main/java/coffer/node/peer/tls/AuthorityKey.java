package coffer.node.peer.tls;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;

/** The import of an authority's private key from another node. */
final class AuthorityKey {
  private static final int PROBE_BYTES = 32;

  private AuthorityKey() {}

  /**
   * Decodes a key, and verifies that it belongs to the certificate.
   *
   * @param pkcs8 the caller clears it
   * @throws TlsException when it does not
   */
  static PrivateKey of(X509Certificate certificate, byte[] pkcs8) {
    try {
      var key =
          KeyFactory.getInstance("EC", "SunEC").generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      if (belongsTo(certificate, key)) {
        return key;
      }
    } catch (GeneralSecurityException malformed) {
      // Reported in the same way.
    }
    throw new TlsException("the authority's key does not belong to its certificate");
  }

  /** Whether the certificate verifies what the key signs. */
  static boolean belongsTo(X509Certificate certificate, PrivateKey key) {
    try {
      var probe = new byte[PROBE_BYTES];
      new SecureRandom().nextBytes(probe);
      var signing = Signature.getInstance("SHA256withECDSA", "SunEC");
      signing.initSign(key);
      signing.update(probe);
      var signature = signing.sign();
      signing.initVerify(certificate.getPublicKey());
      signing.update(probe);
      return signing.verify(signature);
    } catch (GeneralSecurityException ofAnotherKind) {
      return false;
    }
  }
}
