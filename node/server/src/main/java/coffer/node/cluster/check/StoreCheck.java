package coffer.node.cluster.check;

import coffer.kms.envelope.SealedKey;
import coffer.node.cluster.census.Holdings;
import coffer.node.cluster.census.NodeCopies;
import coffer.node.folder.mirror.MirrorCheck;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.index.GroupRows;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler.BodyWriter;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.route.RequestCodec;
import coffer.node.peer.route.StreamRoute;
import coffer.node.peer.route.WireJson;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The search for unreadable objects in the whole store. A group of which this node has no replica
 * is left to a node that has one.
 */
public final class StoreCheck {
  /** The timeout is above the longest silence of a check: the wait for a leader, or for nodes. */
  private static final StreamRoute<Delegated> CHECK =
      new StreamRoute<>(
          PeerPath.CHECK,
          RequestCodec.inPath(Delegated::tail, Delegated::parse),
          Duration.ofMinutes(2));

  /**
   * A check that is left to another node.
   *
   * @param group empty for that of the node's zone
   */
  private record Delegated(Question.Check check, Optional<String> group) {
    String tail() {
      var json = WireJson.bytes(check);
      return Base64.getUrlEncoder().withoutPadding().encodeToString(json)
          + group.map(name -> "/" + name).orElse("");
    }

    static Delegated parse(String tail) {
      var words = tail.split("/", 2);
      var check = WireJson.parse(Base64.getUrlDecoder().decode(words[0]), Question.Check.class);
      return new Delegated(check, Stream.of(words).skip(1).findFirst());
    }
  }

  private final List<GroupRows> groups;
  private final NodeCopies copies;
  private final Predicate<SealedKey> keyGone;
  private final ClusterView members;
  private final Optional<Peers> peers;
  private final Optional<Mirrors> mirrors;

  /**
   * What a node of a cluster needs besides.
   *
   * @param barrier completes when the rows here are as new as the leaders'
   */
  public record Peers(PeerCalls calls, Supplier<CompletionStage<Void>> barrier) {}

  /**
   * @param groups this node's, that of its zone last
   * @param keyGone whether the key material that opens a sealed key has been deleted
   */
  public StoreCheck(
      List<GroupRows> groups,
      NodeCopies copies,
      Predicate<SealedKey> keyGone,
      ClusterView members,
      Optional<Peers> peers,
      Optional<Mirrors> mirrors) {
    this.mirrors = mirrors;
    this.groups = List.copyOf(groups);
    this.copies = copies;
    this.keyGone = keyGone;
    this.members = members;
    this.peers = peers;
  }

  /** Sends all events but the end. Blocks. */
  public void run(Question.Check question, CheckEvent.Sink sink) throws IOException {
    if (mirrors.filter(kept -> kept.status().diverged()).isPresent()) {
      sink.accept(new CheckEvent.Gap("a drive has another history; see coffer history"));
    } else if (question.deep() && question.bucket() == null) {
      verifyMirrors(sink);
    }
    // First, since the directory may lack a group until then.
    catchUp(sink);
    var directory = members.map().directory();
    var own =
        groups.stream()
            .filter(rows -> concerns(question, rows.scope()) && isWhole(rows, directory))
            .toList();
    here(own, question, sink);
    for (var group : directory.placingOn(members.self())) {
      if (concerns(question, group.scope())
          && own.stream().noneMatch(rows -> rows.group().equals(group.name()))) {
        there(
            members.others().stream().filter(group::isHeldBy).toList(),
            new Delegated(question, Optional.of(group.name())),
            "the buckets of the group " + group.name(),
            "no node with a current replica answers",
            sink);
      }
    }
    for (var zone : members.all().stream().map(Member::zone).distinct().sorted().toList()) {
      if (!zone.equals(members.self().zone()) && concerns(question, new Scope.Zone(zone))) {
        there(
            members.ofZone(zone),
            new Delegated(question, Optional.empty()),
            "the directory buckets of zone " + zone,
            "no node answers there",
            sink);
      }
    }
  }

  /** The replica of a node that takes up or gives up the role of an index node may lack any row. */
  private boolean isWhole(GroupRows rows, GroupDirectory directory) {
    return rows.group().equals(rows.scope().id())
        || directory.find(rows.group()).filter(group -> group.isHeldBy(members.self())).isPresent();
  }

  private void verifyMirrors(CheckEvent.Sink sink) throws IOException {
    for (var result : mirrors.map(Mirrors::verify).orElse(List.of())) {
      switch (result) {
        case MirrorCheck.Sound _ -> {}
        case MirrorCheck.Damaged(var folder, var reason) ->
            sink.accept(new CheckEvent.DamagedMirror(folder.toString(), reason));
        case MirrorCheck.Unfinished(var folder, var reason) ->
            sink.accept(new CheckEvent.Gap("cannot check the mirror " + folder + ": " + reason));
      }
    }
  }

  private boolean concerns(Question.Check question, Scope scope) {
    var bucket = question.bucket();
    if (bucket == null) {
      return true;
    }
    boolean directory = BucketNames.kindOf(bucket) == BucketKind.DIRECTORY;
    return switch (scope) {
      case Scope.Region region -> !directory;
      // A node that is or was standalone has directory buckets of any zone's name.
      case Scope.Zone(var zone) ->
          directory
              && (zone.equals(members.self().zone())
                  || BucketNames.zone(bucket).equals(Optional.of(zone)));
    };
  }

  private void here(List<GroupRows> own, Question.Check question, CheckEvent.Sink sink)
      throws IOException {
    try {
      for (var rows : own) {
        var holdings = new Holdings(copies, rows.scope(), members.map(), List.of());
        new GroupCheck(rows, holdings, keyGone, question, sink).run();
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("the node is stopping", stopping);
    }
  }

  private void catchUp(CheckEvent.Sink sink) throws IOException {
    try {
      if (peers.isPresent()) {
        peers.get().barrier().get().toCompletableFuture().get();
      }
    } catch (ExecutionException leaderless) {
      sink.accept(
          new CheckEvent.Gap(
              "the index on a node of zone %s may be out of date, because it cannot reach a leader"
                  .formatted(members.self().zone())));
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("the node is stopping", stopping);
    }
  }

  /**
   * Has the first of the nodes that accepts the call do the check.
   *
   * @param silence the reason for the gap if none does
   */
  private void there(
      List<Member> nodes, Delegated check, String subject, String silence, CheckEvent.Sink sink)
      throws IOException {
    var reason = silence;
    for (var node : nodes) {
      InputStream answer;
      try {
        answer = CHECK.open(peers.orElseThrow().calls(), node, check);
      } catch (IOException | PeerException silent) {
        continue;
      }
      try (answer) {
        JsonLines.relay(answer, sink);
        return;
      } catch (IOException broken) {
        // Another node would name the same objects again.
        reason = "node " + node.nodeId() + " stopped answering";
        break;
      }
    }
    sink.accept(new CheckEvent.Gap("cannot check " + subject + ": " + reason));
  }

  /** Checks one of this node's groups for a node that has no replica of it. */
  public Responder responder() {
    return CHECK.answerLater(
        (_, asked) ->
            asked.group().isEmpty()
                ? CompletableFuture.completedStage(answer(groups.getLast(), asked.check(), false))
                : answerIfCurrent(asked.group().get(), asked.check()));
  }

  /** A node that has just got the role refuses, so that one with all rows is asked. */
  private CompletionStage<BodyWriter> answerIfCurrent(String group, Question.Check check) {
    var held = groups.stream().filter(rows -> rows.group().equals(group)).findFirst();
    if (held.isEmpty() || peers.isEmpty()) {
      throw PeerRefusal.NOT_FOUND.because("no such replica");
    }
    return peers
        .get()
        .barrier()
        .get()
        .handle(
            (_, behind) -> {
              if (behind != null || !isWhole(held.get(), members.map().directory())) {
                throw PeerRefusal.UNAVAILABLE.because("the replica is not current");
              }
              return answer(held.get(), check, true);
            });
  }

  private BodyWriter answer(GroupRows rows, Question.Check check, boolean caughtUp) {
    return out -> {
      CheckEvent.Sink sink = event -> JsonLines.write(out, event);
      if (!caughtUp) {
        catchUp(sink);
      }
      here(List.of(rows), check, sink);
      JsonLines.write(out, new CheckEvent.End());
    };
  }
}
