package coffer.lab.gateway;

/**
 * A choice of requests. An empty text matches all.
 *
 * @param zone for example {@code zone1-az1}
 * @param operation as in {@link S3Call#OPERATIONS}
 * @param prefix of the object's key
 */
public record RequestFilter(String zone, String operation, String bucket, String prefix) {
  public static final RequestFilter ALL = new RequestFilter("", "", "", "");

  public RequestFilter {
    if (!operation.isEmpty() && !S3Call.OPERATIONS.contains(operation)) {
      throw new IllegalArgumentException("unknown operation " + operation);
    }
  }

  public static RequestFilter ofZone(String zone) {
    return new RequestFilter(zone, "", "", "");
  }

  public static RequestFilter ofOperation(String operation) {
    return new RequestFilter("", operation, "", "");
  }

  public RequestFilter inZone(String other) {
    return new RequestFilter(other, operation, bucket, prefix);
  }

  public RequestFilter of(String other) {
    return new RequestFilter(zone, other, bucket, prefix);
  }

  /**
   * @param place a bucket, or a bucket, a slash and a prefix
   */
  public RequestFilter in(String place) {
    int slash = place.indexOf('/');
    return slash < 0
        ? new RequestFilter(zone, operation, place, "")
        : new RequestFilter(zone, operation, place.substring(0, slash), place.substring(slash + 1));
  }

  /** Returns the bucket and the prefix, as {@link #in} takes them. */
  public String place() {
    return prefix.isEmpty() ? bucket : bucket + "/" + prefix;
  }

  /** Whether the filter chooses a request to this zone. */
  public boolean matches(String requestZone, S3Call call) {
    return (zone.isEmpty() || zone.equals(requestZone))
        && (operation.isEmpty() || operation.equals(call.operation()))
        && (bucket.isEmpty() || bucket.equals(call.bucket()))
        && call.key().startsWith(prefix);
  }
}
