package coffer.bench.store;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.tls.NodeName;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.replica.ChunkHandler;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The other node of a cluster of two, which answers calls for chunks without a network. */
final class InProcessPeer implements PeerCalls, Members {
  private static final Member SELF = member("1");
  private static final Member PEER = member("2");
  private static final NodeName CALLER = new NodeName("bench", SELF.zone(), SELF.nodeId());

  private final ChunkHandler chunks;

  InProcessPeer(LocalBlobs disk) {
    chunks = ChunkHandler.over(disk, (blobId, goodNodeId) -> {});
  }

  private static Member member(String digit) {
    var id = digit.repeat(32);
    return new Member(id, OpenStore.ZONE, "127.0.0.1", 0, id, Member.State.ACTIVE, "");
  }

  @Override
  public Member self() {
    return SELF;
  }

  @Override
  public List<Member> all() {
    return List.of(SELF, PEER);
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    var rest = path.substring(1 + ChunkHandler.PREFIX.length());
    return chunks
        .handle(new PeerHandler.Call(CALLER, rest, body))
        .thenApply(
            answer -> {
              if (answer instanceof Answer.Whole(var whole)) {
                return whole;
              }
              throw new IllegalStateException(path + ": " + answer);
            });
  }

  @Override
  public InputStream open(Member to, String path, Duration timeout) throws IOException {
    throw new IOException("chunks are not streamed");
  }

  @Override
  public boolean reachable(Member member) {
    return true;
  }
}
