package coffer.store.event;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Another S3 endpoint, to which buckets replicate.
 *
 * @param endpoint scheme, host and port, without a path
 * @param sealed the secret access key
 * @param bytesPerSecond the limit for all rules together; 0 for none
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
    Bound bound)
    implements OperatorTarget {
  /** What the ids of sites start with. */
  public static final String KIND = "site/";

  /** What the ARNs of sites start with; the name follows. */
  public static final String ARN = "arn:coffer:site:::";

  public Site {
    accounts = List.copyOf(accounts);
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
