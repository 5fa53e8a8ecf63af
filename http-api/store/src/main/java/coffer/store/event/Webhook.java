package coffer.store.event;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP endpoint that gets a POST for each event.
 *
 * @param sealed the token or the signing key; null exactly if the proof is {@link Proof#NONE}
 * @param concurrency the most requests that are open at a time
 * @param timeoutSeconds for a request, from connecting to the end of the answer
 */
public record Webhook(
    String name,
    URI url,
    Format format,
    Proof proof,
    byte @Nullable [] sealed,
    @Nullable String authorities,
    int concurrency,
    int timeoutSeconds,
    List<String> accounts,
    Bound bound)
    implements OperatorTarget {
  /** What the ids of webhooks start with. */
  public static final String KIND = "webhook/";

  private static final String ARN = "arn:coffer:webhook:::";
  private static final Pattern ARNS =
      Pattern.compile(ARN_START + "webhook:::([\\w.-]+)|arn:minio:sqs:[^:]*:([\\w.-]+):webhook");

  /** Whose messages the endpoint expects. */
  public enum Format {
    AWS,
    MINIO
  }

  /** How a request shows that it comes from this store. */
  public enum Proof {
    NONE,
    /** The secret itself, in {@code Authorization}. */
    TOKEN,
    /** An HMAC of the body and its time, as in Standard Webhooks. */
    SIGNATURE
  }

  /** The id of the webhook that an ARN names, in Coffer's form or in MinIO's. */
  public static Optional<String> idOf(String arn) {
    var parts = ARNS.matcher(arn);
    return parts.matches()
        ? Optional.of(KIND + (parts.group(1) != null ? parts.group(1) : parts.group(2)))
        : Optional.empty();
  }

  @Override
  public String id() {
    return KIND + name;
  }

  @Override
  public String arn() {
    return ARN + name;
  }

  /** Without the address, whose path may be a secret. */
  @Override
  public String toString() {
    return id();
  }
}
