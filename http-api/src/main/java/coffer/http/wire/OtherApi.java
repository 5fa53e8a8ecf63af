package coffer.http.wire;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the port serves besides S3. Metrics, logs and traces name a request to one of these by its
 * API, and a request to S3 by its operation.
 */
public enum OtherApi {
  KMS("KMS"),
  IAM("IAM"),
  STS("STS"),
  SQS("SQS"),
  CLOUDTRAIL("CloudTrail"),
  ADMIN("Admin"),
  CONSOLE("Console"),
  HEALTH("Health");

  private static final Map<String, OtherApi> BY_LABEL =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(OtherApi::label, api -> api));

  private final String label;

  OtherApi(String label) {
    this.label = label;
  }

  /** The name that stands in the place of an operation. */
  public String label() {
    return label;
  }

  /** The API with this label; empty for an operation of S3. */
  public static Optional<OtherApi> of(String operation) {
    return Optional.ofNullable(BY_LABEL.get(operation));
  }
}
