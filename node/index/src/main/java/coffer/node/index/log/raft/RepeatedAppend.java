package coffer.node.index.log.raft;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A workaround for Ratis 3.3.0. A follower forgets all changes of members from the first entry of
 * each batch on, even if its log has that batch already and keeps the later entries. A batch that
 * was delayed or repeated would so bring back earlier voters. Ratis gets a heartbeat in its place.
 */
final class RepeatedAppend {
  private RepeatedAppend() {}

  /** As {@link RaftServer#appendEntriesAsync}. The log must get no other entries meanwhile. */
  static CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer server, AppendEntriesRequestProto request) throws IOException {
    if (request.getEntriesCount() == 0) {
      return server.appendEntriesAsync(request);
    }
    var last = TermIndex.valueOf(request.getEntriesList().getLast());
    var replica =
        server.getDivision(
            RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId()));
    if (replica.getRaftConf().getLogEntryIndex() <= last.getIndex()
        || !replica.getRaftLog().contains(last)) {
      return server.appendEntriesAsync(request);
    }
    return server
        .appendEntriesAsync(
            request.toBuilder().clearEntries().setPreviousLog(last.toProto()).build())
        .thenApply(reply -> asReplyToEntries(reply, last.getIndex()));
  }

  private static AppendEntriesReplyProto asReplyToEntries(
      AppendEntriesReplyProto toHeartbeat, long last) {
    var reply = toHeartbeat.toBuilder().setIsHearbeat(false);
    if (reply.getResult() == AppendResult.SUCCESS) {
      reply.setMatchIndex(last).setNextIndex(last + 1);
    }
    return reply.build();
  }
}
