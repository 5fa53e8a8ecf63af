package coffer.bench.store;

import coffer.node.peer.LoopbackCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.piece.ChunkHandler;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The other node of a cluster of two, which answers calls for chunks without a network. */
final class InProcessPeer implements PeerCalls, Members {
  private static final Member SELF = member("1");
  private static final Member PEER = member("2");

  private final PeerCalls chunks;

  InProcessPeer(LocalBlobs disk) {
    chunks =
        new LoopbackCalls(PEER, List.of(ChunkHandler.over(disk, (_, _) -> {}).responder()), NONE);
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
    return chunks.call(to, path, body, timeout);
  }

  @Override
  public InputStream open(Member to, String path, byte[] body, Duration timeout)
      throws IOException {
    throw new IOException("chunks are not streamed");
  }

  @Override
  public boolean reachable(Member member) {
    return true;
  }
}
