package coffer.node.importer.side;

import coffer.node.client.RemoteFailure;
import coffer.stage.Reason;
import java.util.Set;

/** A request that the source or the target refused, or did not answer. */
public final class SideFailure extends RuntimeException {
  private static final Set<String> OF_EVERYTHING =
      Set.of(
          "ExpiredToken",
          "InvalidAccessKeyId",
          "InvalidToken",
          "NoSuchBucket",
          "RequestTimeTooSkewed",
          "SignatureDoesNotMatch");

  private final transient Side side;
  private final RemoteFailure remote;

  SideFailure(Side side, RemoteFailure remote) {
    super(side + (remote.status() == 0 ? " " : " answers ") + remote.getMessage());
    this.side = side;
    this.remote = remote;
  }

  public Side side() {
    return side;
  }

  public RemoteFailure remote() {
    return remote;
  }

  public int status() {
    return remote.status();
  }

  /** Whether it would also meet every other request in the bucket. */
  public boolean isGeneral() {
    return OF_EVERYTHING.contains(remote.code());
  }

  /**
   * Fails if the rest of the bucket would. A store may dispute the signature of just one request.
   */
  public void throwIfGeneral(String bucket) {
    if (remote.code().equals("SignatureDoesNotMatch")) {
      side.get("/" + bucket, Listings.ONE_KEY);
    } else if (isGeneral()) {
      throw this;
    }
  }

  /** Whether the store does not have the operation. */
  public boolean isUnsupported() {
    return status() == 501 || status() == 405 || remote.code().equals("NotImplemented");
  }

  /** Whether the object is under SSE-C. */
  public boolean needsCustomerKey() {
    return status() == 400 && Reason.of(remote).contains("Server Side Encryption");
  }

  /** Whether the bucket is there, and what was asked for is not. */
  public boolean isAbsence() {
    return status() == 404 && !isGeneral();
  }
}
