package coffer.http.auth.sigv4;

import coffer.cache.Caches;
import com.github.benmanes.caffeine.cache.Cache;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * The derivation of signing keys: HMAC over date, region, service and {@code aws4_request}, keyed
 * by the secret access key. Keys are cached, because a client uses the same key all day. The cache
 * key is an HMAC under a random key of this process, so that the cache contains no secret access
 * keys and a changed secret is a cache miss.
 */
public final class SigningKey {
  private static final long CACHED_BYTES_MAX = 512 * 1024;

  private final byte[] lookupKey = new byte[32];
  private final Cache<String, byte[]> cached =
      Caches.<String, byte[]>ofBytes(
              CACHED_BYTES_MAX, (lookup, key) -> lookup.length() + (long) key.length)
          .build();

  public SigningKey() {
    new SecureRandom().nextBytes(lookupKey);
  }

  /** Returns the key for a scope, from the cache if possible. Callers must not modify it. */
  public byte[] of(String secret, String date, String region, String service) {
    var name = String.join("\n", date, region, service, secret);
    var lookup = Base64.getEncoder().encodeToString(Crypto.hmac(lookupKey, name));
    return cached.get(lookup, _ -> derive(secret, date, region, service));
  }

  /** Derives a key without the cache; for clients and tests. */
  public static byte[] derive(String secret, String date, String region, String service) {
    var dateKey = Crypto.hmac(("AWS4" + secret).getBytes(StandardCharsets.UTF_8), date);
    var regionKey = Crypto.hmac(dateKey, region);
    var serviceKey = Crypto.hmac(regionKey, service);
    return Crypto.hmac(serviceKey, "aws4_request");
  }
}
