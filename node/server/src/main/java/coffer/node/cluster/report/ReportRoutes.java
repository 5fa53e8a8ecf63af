package coffer.node.cluster.report;

import coffer.node.peer.PeerPath;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.route.RequestCodec;
import java.time.Duration;

/**
 * The questions for a node's report. Their replies stay encoded, since a node encodes each report
 * once for all callers, and only the {@link Edition} that a caller has can read the next one.
 */
public final class ReportRoutes {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  /** Asks for the report as plain JSON. */
  public static final PeerRoute<Nothing, byte[]> PLAIN =
      new PeerRoute<>(PeerPath.STATUS, BodyCodec.EMPTY, BodyCodec.BYTES, TIMEOUT);

  /**
   * The same, but the node first probes its idle drives and the ports of other nodes. The request
   * is the caller's {@link EditionRequest#news}.
   */
  public static final PeerRoute<byte[], byte[]> AFTER_PROBES =
      new PeerRoute<>(PeerPath.STATUS_AFTER_PROBES, BodyCodec.BYTES, BodyCodec.BYTES, TIMEOUT);

  /** The question that every node asks every other each second. */
  public static final PeerRoute<EditionRequest, byte[]> EDITION =
      new PeerRoute<>(
          PeerPath.STATUS_EDITION,
          new RequestCodec<>(EditionRequest::query, EditionRequest::news, EditionRequest::new),
          BodyCodec.BYTES,
          TIMEOUT);

  /**
   * A question for what has changed since an edition.
   *
   * @param query names the edition that the caller has
   * @param news the caller's latest change of a key as JSON, or nothing
   */
  public record EditionRequest(String query, byte[] news) {}

  private ReportRoutes() {}
}
