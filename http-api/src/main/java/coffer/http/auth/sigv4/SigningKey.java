package coffer.http.auth.sigv4;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The derivation of signing keys: HMAC over date, region, service and {@code aws4_request}, keyed
 * by the secret access key. The 1,024 most recently used keys are cached, because a client uses the
 * same key all day. The cache key is an HMAC under a random key of this process, so that the cache
 * contains no secret access keys and a changed secret is a cache miss.
 */
public final class SigningKey {
  private static final int CACHED_MAX = 1_024;

  private final byte[] lookupKey = new byte[32];
  private final Map<String, byte[]> cached =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, byte[]> eldest) {
          return size() > CACHED_MAX;
        }
      };

  public SigningKey() {
    new SecureRandom().nextBytes(lookupKey);
  }

  /** Returns the key for a scope, from the cache if possible. Callers must not modify it. */
  public byte[] of(String secret, String date, String region, String service) {
    var name = String.join("\n", date, region, service, secret);
    var lookup = Base64.getEncoder().encodeToString(Crypto.hmac(lookupKey, name));
    synchronized (cached) {
      var found = cached.get(lookup);
      if (found != null) {
        return found;
      }
    }
    var derived = derive(secret, date, region, service);
    synchronized (cached) {
      cached.put(lookup, derived);
    }
    return derived;
  }

  /** Derives a key without the cache; for clients and tests. */
  public static byte[] derive(String secret, String date, String region, String service) {
    var dateKey = Crypto.hmac(("AWS4" + secret).getBytes(StandardCharsets.UTF_8), date);
    var regionKey = Crypto.hmac(dateKey, region);
    var serviceKey = Crypto.hmac(regionKey, service);
    return Crypto.hmac(serviceKey, "aws4_request");
  }
}
