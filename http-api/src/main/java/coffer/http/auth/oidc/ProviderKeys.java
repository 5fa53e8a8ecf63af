package coffer.http.auth.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The public keys of a provider, from its JSON web key set (RFC 7517). Keys that are malformed or
 * weak are left out, so that one of them does not spoil the others.
 */
record ProviderKeys(List<JWK> keys) {
  private static final int KEYS_MAX = 100;
  private static final int RSA_BITS_MIN = 2048;
  private static final int RSA_BITS_MAX = 8192;

  static ProviderKeys parse(String json) throws ParseException {
    var set = JSONObjectUtils.getJSONObjectArray(JSONObjectUtils.parse(json), "keys");
    if (set == null) {
      throw new ParseException("no keys", 0);
    }
    return new ProviderKeys(Stream.of(set).flatMap(ProviderKeys::usable).limit(KEYS_MAX).toList());
  }

  /** An estimate of their memory. */
  long bytes() {
    return keys.stream().mapToLong(key -> 512 + 3L * key.toJSONString().length()).sum();
  }

  private static Stream<JWK> usable(Map<String, Object> json) {
    try {
      return Stream.of(JWK.parse(json)).filter(ProviderKeys::isStrong);
    } catch (ParseException | RuntimeException malformed) {
      return Stream.empty();
    }
  }

  private static boolean isStrong(JWK key) {
    if (key instanceof RSAKey rsa) {
      int bits = rsa.getModulus().decodeToBigInteger().bitLength();
      return bits >= RSA_BITS_MIN && bits <= RSA_BITS_MAX;
    }
    return key.getKeyType().equals(KeyType.EC);
  }

  /** The keys for the algorithm of a header: those of its key ID, or all if it names none. */
  List<JWK> matching(JWSHeader header) {
    var id = header.getKeyID();
    var matcher =
        new JWKMatcher.Builder()
            .keyType(KeyType.forAlgorithm(header.getAlgorithm()))
            .keyID(id == null || id.isEmpty() ? null : id)
            .keyUses(KeyUse.SIGNATURE, null)
            .algorithms(header.getAlgorithm(), null)
            .build();
    return keys.stream().filter(matcher::matches).toList();
  }

  /** Whether one of the keys has signed the token. */
  boolean signed(SignedJWT token) {
    return matching(token.getHeader()).stream().anyMatch(key -> signed(token, key));
  }

  private static boolean signed(SignedJWT token, JWK key) {
    try {
      var publicKey = ((AsymmetricJWK) key).toPublicKey();
      return token.verify(
          new DefaultJWSVerifierFactory().createJWSVerifier(token.getHeader(), publicKey));
    } catch (JOSEException ofAnotherCurve) {
      return false;
    }
  }
}
