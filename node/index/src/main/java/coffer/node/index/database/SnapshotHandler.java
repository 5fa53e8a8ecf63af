package coffer.node.index.database;

import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.RequestCodec;
import coffer.node.peer.route.StreamRoute;
import java.time.Duration;
import java.util.Map;

/**
 * The sender of all rows of a group as one stream; see {@link RowSnapshot}.
 *
 * @param groups this node's rows, by group
 */
public record SnapshotHandler(Map<String, IndexRows> groups) {

  public static final StreamRoute<String> ROUTE =
      new StreamRoute<>(PeerPath.SNAPSHOT, RequestCodec.GROUP, Duration.ofSeconds(30));

  public SnapshotHandler {
    groups = Map.copyOf(groups);
  }

  public Responder responder() {
    return ROUTE.answerNow(
        (_, group) -> {
          var rows = groups.get(group);
          if (rows == null) {
            throw PeerRefusal.NOT_FOUND.because("no such group here");
          }
          return rows::writeSnapshot;
        });
  }
}
