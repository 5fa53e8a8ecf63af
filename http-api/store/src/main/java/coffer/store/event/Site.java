package coffer.store.event;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Another S3 endpoint, to which buckets replicate.
 *
 * @param endpoint scheme, host and port, without a path
 * @param sealed the secret access key
 * @param bytesPerSecond the limit for all rules together; 0 for none
 * @param requiresEncryption whether a version fails rather than being stored there unencrypted
 * @param owners for some of its buckets, the account that may replicate to it, or {@code *}
 */
public record Site(
    String name,
    URI endpoint,
    String region,
    String accessKeyId,
    byte[] sealed,
    @Nullable String authorities,
    long bytesPerSecond,
    List<String> accounts,
    Bound bound,
    boolean requiresEncryption,
    Map<String, String> owners)
    implements OperatorTarget {
  /** What the ids of sites start with. */
  public static final String KIND = "site/";

  /** What the ARNs of sites start with; the name follows. */
  public static final String ARN = "arn:coffer:site:::";

  /** Stands for this store in the names of destinations. No site can have it, and it has no row. */
  public static final String LOCAL = "(local)";

  public Site {
    accounts = List.copyOf(accounts);
    owners = Map.copyOf(owners);
  }

  /**
   * Reads a row. Only {@code allowsPlaintext} shows that the operator has chosen plaintext: up to
   * release 0.5.0, {@code requiresEncryption} was false by default.
   */
  @JsonCreator
  static Site stored(
      @JsonProperty("name") String name,
      @JsonProperty("endpoint") URI endpoint,
      @JsonProperty("region") String region,
      @JsonProperty("accessKeyId") String accessKeyId,
      @JsonProperty("sealed") byte[] sealed,
      @JsonProperty("authorities") @Nullable String authorities,
      @JsonProperty("bytesPerSecond") long bytesPerSecond,
      @JsonProperty("accounts") List<String> accounts,
      @JsonProperty("bound") Bound bound,
      @JsonProperty("allowsPlaintext") @JsonSetter(nulls = Nulls.AS_EMPTY) boolean allowsPlaintext,
      @JsonProperty("owners") @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> owners) {
    return new Site(
        name,
        endpoint,
        region,
        accessKeyId,
        sealed,
        authorities,
        bytesPerSecond,
        accounts,
        bound,
        !allowsPlaintext,
        owners);
  }

  @JsonProperty("allowsPlaintext")
  boolean allowsPlaintext() {
    return !requiresEncryption;
  }

  @Override
  public String id() {
    return KIND + name;
  }

  @Override
  public String arn() {
    return ARN + name;
  }

  @Override
  public String toString() {
    return id();
  }
}
