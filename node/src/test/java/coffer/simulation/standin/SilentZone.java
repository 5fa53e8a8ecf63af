package coffer.simulation.standin;

import coffer.node.bucket.BucketActor.Command;
import coffer.node.bucket.BucketActor.Reply;
import coffer.node.cluster.ZoneActors;
import coffer.node.index.ObjectIndex;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerServer;
import coffer.simulation.machine.Network;
import coffer.store.bucket.Bucket;
import coffer.worker.Workers;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.function.Function;

/**
 * A zone without Pekko's cluster. The node reports it as whole, but no bucket's actor answers, so
 * requests read the index as they do while a real node rejoins its zone.
 */
record SilentZone(Network.Port port) implements ZoneActors {
  @Override
  public void joinZone(PeerServer server, PeerCalls calls, Members members, Workers workers) {}

  @Override
  public void startBuckets(ObjectIndex index, Clock clock) {}

  @Override
  public int membersUp() {
    return Integer.MAX_VALUE;
  }

  @Override
  public Map<String, Long> rejoins() {
    return Map.of();
  }

  @Override
  public CompletionStage<Reply> ask(
      String bucket, Function<ActorRef<Reply>, Command> message, Duration timeout) {
    return CompletableFuture.failedStage(new TimeoutException());
  }

  @Override
  public void tell(String bucket, Command message) {}

  @Override
  public boolean carries(Bucket bucket) {
    return true;
  }

  @Override
  public CompletionStage<Boolean> exclusive() {
    return CompletableFuture.completedStage(false);
  }

  @Override
  public void close() {
    port.close();
  }
}
