package coffer.bench.wire;

import java.util.Map;

/**
 * The credentials for signatures, and their scope.
 *
 * @param service in the credential scope: {@code s3express} for sessions of directory buckets,
 *     otherwise {@code s3}
 * @param tokenHeader name and value of the header with the session token; empty without a session
 */
public record Credentials(
    String accessKeyId, String secret, String service, Map<String, String> tokenHeader) {

  public Credentials {
    tokenHeader = Map.copyOf(tokenHeader);
  }

  /**
   * Creates credentials from the variables of AWS SDKs: temporary ones of STS have a token,
   * long-term ones have none.
   */
  public static Credentials of(String accessKeyId, String secret, String tokenOrEmpty) {
    return new Credentials(
        accessKeyId,
        secret,
        "s3",
        tokenOrEmpty.isEmpty() ? Map.of() : Map.of("x-amz-security-token", tokenOrEmpty));
  }

  Credentials forService(String other) {
    return new Credentials(accessKeyId, secret, other, tokenHeader);
  }

  @Override
  public String toString() {
    return "Credentials[" + accessKeyId + "]";
  }
}
