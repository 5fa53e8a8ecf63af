package coffer.node.peer;

import coffer.stage.StageFailure;
import org.jspecify.annotations.Nullable;

/**
 * Why a node did not carry out a call. It travels as an HTTP status and a text. Where reasons share
 * a status, all but one have a fixed text. No other class knows these numbers and texts.
 */
public enum PeerRefusal {
  MALFORMED(400),
  WRONG_TOKEN(401),
  FORBIDDEN(403),
  /** The called node has shut out the caller, which then stops for good. */
  FENCED(403, "fenced"),
  /** The node lacks what the call names, such as a chunk or a replica. */
  NOT_FOUND(404),
  /** The node's release has no such call. */
  UNKNOWN_PATH(404, "this release has no such call"),
  /** The call does not fit the node's state. */
  CONFLICT(409),
  /** What the call names is lost for good: a damaged chunk, an old token, a removed caller. */
  GONE(410),
  TOO_LARGE(413),
  /** Only the leader of the group can answer. */
  NOT_LEADER(421),
  /** The node is opening its index, and will answer in a moment. */
  OPENING(425),
  /** The node has no room for the call now, which may be repeated. */
  BUSY(429),
  FAILED(500),
  /** The part of the node that should answer is out of service, or stopping. */
  UNAVAILABLE(503),
  /** The part of the node that should answer has not started. Release 0.5.0 may lack it. */
  STARTING(503, "no handler for this path"),
  /** The node has no room on its drives. */
  FULL(503, "storage full"),
  /** The node does not know the caller as a member, though it may soon. */
  NOT_A_MEMBER(503, "the calling node is not a member of the cluster"),
  /** The node does not know the caller to run a release that may take part, though it may soon. */
  OUTDATED(503, "the calling node runs a release that is too old for this cluster: upgrade it");

  private static final int FIRST_SERVER_ERROR = 500;

  private final int status;
  private final @Nullable String fixedText;

  PeerRefusal(int status) {
    this(status, null);
  }

  PeerRefusal(int status, @Nullable String fixedText) {
    this.status = status;
    this.fixedText = fixedText;
  }

  /**
   * Whether a call failed with this refusal. The two refusals of the gate arrive as {@link
   * PeerException.NotAdmitted} instead.
   */
  public boolean caused(Throwable failure) {
    return StageFailure.cause(failure) instanceof PeerException.Refused refused
        && refused.refusal() == this;
  }

  /**
   * Returns what the handler of a route throws to refuse a call.
   *
   * @param detail for people; not sent with a refusal that has a fixed text
   */
  public RefusalException because(String detail) {
    return new RefusalException(this, detail);
  }

  int status() {
    return status;
  }

  String text(String detail) {
    return fixedText == null ? detail : fixedText;
  }

  /** Reads a refusal. A status that is not in the table counts as the first of its hundred. */
  static PeerRefusal of(int status, String text) {
    var found = status < FIRST_SERVER_ERROR ? MALFORMED : FAILED;
    for (var refusal : values()) {
      if (refusal.status == status && text.equals(refusal.fixedText)) {
        return refusal;
      }
      if (refusal.status == status && refusal.fixedText == null) {
        found = refusal;
      }
    }
    return found;
  }
}
