package coffer.node.bucket;

import coffer.node.bucket.BucketActor.Listed;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketNames;
import coffer.store.session.Session;
import coffer.store.session.SessionScope;
import coffer.store.session.Sessions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The sessions of directory buckets, issued and listed by the buckets' actors and ended by rows of
 * the key ring (decision 57). A node reaches the actors of another zone through a node there.
 */
public final class ShardedSessions implements Sessions {
  private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

  private final LocalSessions own;
  private final Nodes nodes;
  private final UnresponsiveActors silent = new UnresponsiveActors(System::nanoTime);

  /** A node, with its name in the status. */
  public record Named(String name, SessionNode node) {}

  /** The nodes of the store. */
  public interface Nodes {
    /** All members, this one and those that are down too. */
    List<Named> all();

    /** A node that reaches the actors of a zone; empty if that is this one's, or has no node. */
    Optional<SessionNode> ofZone(String zone);

    /** Completes when this node has the identities that the region's leader had at the call. */
    CompletionStage<Void> caughtUp();
  }

  public ShardedSessions(LocalSessions own, Nodes nodes) {
    this.own = own;
    this.nodes = nodes;
  }

  private SessionNode nearActor(String bucket) {
    return BucketNames.zone(bucket).flatMap(nodes::ofZone).orElse(own);
  }

  @Override
  public CompletionStage<Void> issue(String bucket, Session session) {
    if (silent.passBy(bucket)) {
      return unrecorded(bucket, session);
    }
    // No request waits to learn whether the actor is back.
    boolean waits = !silent.isSilent(bucket);
    var asked =
        nearActor(bucket)
            .issue(bucket, session)
            .thenAccept(
                recordId -> {
                  silent.answered(bucket);
                  own.issued().add(bucket, recordId, session.expiresMillis());
                })
            .exceptionallyCompose(
                _ -> {
                  silent.silent(bucket);
                  return unrecorded(bucket, session);
                });
    return waits ? asked : unrecorded(bucket, session);
  }

  private CompletionStage<Void> unrecorded(String bucket, Session session) {
    own.issued().add(bucket, IssuedSessions.UNRECORDED, session.expiresMillis());
    return DONE;
  }

  @Override
  public CompletionStage<Listing> list(Bucket bucket) {
    return nearActor(bucket.name())
        .read(bucket.name())
        .thenCompose(
            read ->
                ofAll(node -> gap(node, bucket.name(), read.recordId()))
                    .thenApply(gaps -> listing(bucket, read, gaps)))
        .exceptionally(_ -> new Listing(List.of(), List.of("The bucket's actor does not answer.")));
  }

  private static CompletionStage<Optional<String>> gap(Named node, String bucket, String recordId) {
    return node.node
        .doubt(bucket, recordId)
        .thenApply(
            doubt ->
                switch (doubt) {
                  case NONE -> Optional.<String>empty();
                  case STARTED -> Optional.of("started less than 5 minutes ago");
                  case UNRECORDED ->
                      Optional.of("has created sessions that the bucket's present actor may lack");
                })
        .exceptionally(_ -> Optional.of("does not answer"))
        .thenApply(gap -> gap.map(words -> "Node " + node.name + " " + words + "."));
  }

  private Listing listing(Bucket bucket, Listed read, List<String> ofNodes) {
    var gaps = new ArrayList<>(ofNodes);
    if (read.omits()) {
      gaps.add("The record is full, and omits sessions of the principals that have the most.");
    }
    var live =
        read.sessions().stream()
            .filter(session -> !own.revocations().ended(bucket.name(), session))
            .toList();
    // The name may have been another account's, whose users are none of this owner's business.
    var shown =
        live.stream()
            .filter(
                session ->
                    session.bucketId().equals(bucket.id())
                        || session.account().equals(bucket.account()))
            .toList();
    if (shown.size() < live.size()) {
      gaps.add("Sessions of other accounts that are older than the bucket are not shown.");
    }
    return new Listing(shown, gaps);
  }

  @Override
  public CompletionStage<List<String>> end(SessionScope scope) {
    return nodes
        .caughtUp()
        .thenCompose(_ -> own.revocations().add(scope))
        .thenCompose(revocation -> ofAll(node -> unlessConfirmed(node, revocation)));
  }

  private static CompletionStage<Optional<String>> unlessConfirmed(Named node, long revocation) {
    return node.node
        .obeys(revocation)
        .exceptionally(_ -> false)
        .thenApply(obeys -> obeys ? Optional.empty() : Optional.of(node.name));
  }

  /** Asks all nodes at once, and collects what there is to say. */
  private CompletionStage<List<String>> ofAll(
      Function<Named, CompletionStage<Optional<String>>> question) {
    var answers =
        nodes.all().stream().map(question).map(CompletionStage::toCompletableFuture).toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> answers.stream().flatMap(answer -> answer.join().stream()).toList());
  }
}
