package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The notices by which a group's leader tells nodes without a replica of their new blobs. A node
 * with a replica learns of these from its own log, and checks that its pieces have arrived.
 *
 * <p>Nothing is stored or sent twice. If a node may have missed a notice, it is told of the gap,
 * and compares its whole share. That is so after a failed call, a full queue or an election.
 */
final class BlobNotices {

  /** The most blobs that wait for one node, and so the most in a call. */
  static final int BLOBS_MAX = 16_384;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final PeerRoute<List<Notice>, Nothing> NEW =
      new PeerRoute<>(
          PeerPath.NEW_BLOBS,
          BodyCodec.lines(BLOBS_MAX, Notice::line, Notice::parse),
          BodyCodec.EMPTY,
          TIMEOUT);

  private static final PeerRoute<Nothing, Nothing> GAP =
      new PeerRoute<>(PeerPath.MISSED_BLOBS, BodyCodec.EMPTY, BodyCodec.EMPTY, TIMEOUT);

  private record Notice(Scope scope, String blobId) {
    String line() {
      return scope.id() + " " + blobId;
    }

    static Notice parse(String line) {
      var read = RepairHandler.Question.parse(line);
      return new Notice(read.scope(), read.piece().blobId());
    }
  }

  private final ClusterView view;
  private final PeerCalls calls;

  /** By name, the groups that this node leads, and whose blobs go to nodes without a replica. */
  private volatile Map<String, Group> led = Map.of();

  /** By the ID of each such node. */
  @GuardedBy("this")
  private final Map<String, Unsent> unsent = new HashMap<>();

  /** What one node has yet to be told. */
  private static final class Unsent {
    final List<Notice> notices = new ArrayList<>();
    boolean gap;
    boolean calling;

    /** The comparison that follows a gap finds these blobs too. */
    void giveUp() {
      gap = true;
      notices.clear();
    }
  }

  BlobNotices(ClusterView view, PeerCalls calls) {
    this.view = view;
    this.calls = calls;
  }

  /** Notes that a row of the group which refers to the blob was applied here. Never blocks. */
  void applied(String name, String blobId) {
    var group = led.get(name);
    if (group != null) {
      var notice = new Notice(group.scope(), blobId);
      view.map().slots(group.scope(), blobId).stream()
          .map(Slot::nodeId)
          .distinct()
          .filter(nodeId -> !group.holders().contains(nodeId))
          .forEach(nodeId -> add(nodeId, notice));
    }
  }

  private synchronized void add(String nodeId, Notice notice) {
    var its = unsent.computeIfAbsent(nodeId, _ -> new Unsent());
    if (its.gap || its.notices.size() == BLOBS_MAX) {
      its.giveUp();
    } else {
      its.notices.add(notice);
    }
  }

  /**
   * Sends what has gathered, with one call at a time to each node. Never blocks.
   *
   * @param leads whether this node leads the group of a name
   */
  synchronized void send(Predicate<String> leads) {
    var map = view.map();
    var before = led;
    var now = new HashMap<String, Group>();
    for (var group : map.directory().groups()) {
      if (leads.test(group.name())) {
        for (var node : group.scope().among(map.members())) {
          if (!group.isHeldBy(node)) {
            now.put(group.name(), group);
            unsent.computeIfAbsent(node.nodeId(), _ -> new Unsent()).gap |=
                !group.equals(before.get(group.name()));
          }
        }
      }
    }
    // From here on every blob is noted, and a gap that is sent later covers all earlier ones.
    led = now;
    unsent.keySet().removeIf(nodeId -> map.member(nodeId).isEmpty());
    unsent.forEach((nodeId, its) -> send(map.member(nodeId).orElseThrow(), its));
  }

  private void send(Member node, Unsent its) {
    if (its.calling || (!its.gap && its.notices.isEmpty())) {
      return;
    }
    if (!calls.reachable(node)) {
      its.giveUp();
      return;
    }
    var notices = List.copyOf(its.notices);
    boolean gap = its.gap;
    its.notices.clear();
    its.gap = false;
    its.calling = true;
    var told = gap ? GAP.ask(calls, node, Nothing.NOTHING) : NEW.ask(calls, node, notices);
    var _ = told.whenComplete((_, failure) -> ended(its, failure == null));
  }

  private synchronized void ended(Unsent its, boolean told) {
    its.calling = false;
    if (!told) {
      its.giveUp();
    }
  }

  /**
   * The receiver of notices on this node. Neither listener may block.
   *
   * @param added gets each new blob
   * @param gap is told that blobs may have been left out
   */
  static List<Responder> responders(BiConsumer<Scope, String> added, Runnable gap) {
    return List.of(
        NEW.answerNow(
            (_, notices) -> {
              notices.forEach(notice -> added.accept(notice.scope(), notice.blobId()));
              return Nothing.NOTHING;
            }),
        GAP.answerNow(
            (_, nothing) -> {
              gap.run();
              return nothing;
            }));
  }
}
