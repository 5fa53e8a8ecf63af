package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.MemberCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.Member;
import coffer.node.peer.Member.State;
import coffer.node.peer.SuccessorIds;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The decisions about the cluster's members, and the founder of each zone's group. Pure functions.
 */
public final class MemberDecisions {
  static final int MEMBERS_MAX = 1000;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,63}");
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:_-]{1,253}");
  private static final int URL_CHARS_MAX = 1024;

  /** Limited since two further ports are derived from a member's. */
  private static final int PORT_MAX = 65_533;

  private MemberDecisions() {}

  /** All members, sorted by id. */
  public static List<Member> all(IndexView view) {
    var members = new ArrayList<Member>();
    var prefix = RowKeys.kind(RowKeys.MEMBER);
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        members.add(MemberCodec.decode(cursor.key(), cursor.value()));
      }
    }
    return members;
  }

  static Optional<Member> find(IndexView view, String nodeId) {
    var key = RowKeys.member(nodeId);
    return view.get(key).map(row -> MemberCodec.decode(key, row));
  }

  static Optional<String> founder(IndexView view, String zone) {
    return view.get(RowKeys.founder(zone)).map(row -> new String(row, StandardCharsets.UTF_8));
  }

  /**
   * Stores the node's row; the state "leaving" is kept. If a new node replaces another, the row of
   * that one is deleted.
   *
   * @return the node that founds the group of the node's zone: the zone's first
   */
  static Decision<String> announce(IndexView view, Member member) {
    check(member);
    var present = all(view);
    var own = present.stream().filter(each -> each.nodeId().equals(member.nodeId())).findFirst();
    if (own.isPresent() && !own.get().zone().equals(member.zone())) {
      throw new StoreException(Failure.INVALID_REQUEST, "A node never changes its zone.");
    }
    if (own.isEmpty() && present.size() >= MEMBERS_MAX) {
      throw new StoreException(Failure.INVALID_REQUEST, "The cluster has too many nodes.");
    }
    var changes = new RowChanges();
    var replaced = own.isEmpty() ? replaced(present, member) : Optional.<Member>empty();
    if (replaced.isPresent()) {
      changes.delete(RowKeys.member(replaced.get().nodeId()));
      dropFoundership(view, changes, replaced.get(), without(present, replaced.get()));
    }
    var state = own.map(Member::state).filter(State.LEAVING::equals).orElse(member.state());
    var row = withState(member, state);
    if (own.isEmpty() || !own.get().equals(row)) {
      changes.put(RowKeys.member(row.nodeId()), MemberCodec.encode(row));
    }
    var after = new ArrayList<>(without(present, row));
    replaced.ifPresent(after::remove);
    after.add(row);
    GroupDecisions.follow(view, changes, after, replaced.map(Member::nodeId), row.nodeId());
    var founderKey = RowKeys.founder(member.zone());
    var founder =
        changes.rows().containsKey(founderKey) ? "" : founder(view, member.zone()).orElse("");
    if (founder.isEmpty()) {
      founder = member.nodeId();
      changes.put(founderKey, RowKeys.utf8(founder));
    }
    return new Decision<>(changes, founder);
  }

  private static List<Member> without(List<Member> members, Member one) {
    return members.stream().filter(each -> !each.nodeId().equals(one.nodeId())).toList();
  }

  /**
   * Clears the founder of a zone whose last node is removed, so that the next node of the zone
   * founds its group.
   */
  private static void dropFoundership(
      IndexView view, RowChanges changes, Member gone, List<Member> others) {
    // Whoever it was: the founder may have been removed before the zone's other nodes.
    if (founder(view, gone.zone()).isPresent()
        && others.stream().noneMatch(each -> each.zone().equals(gone.zone()))) {
      changes.delete(RowKeys.founder(gone.zone()));
    }
  }

  /**
   * The node whose drives a new one has, or else the only one at its address. Two have the same
   * address when one has moved to where the other was, which may return elsewhere.
   */
  private static Optional<Member> replaced(List<Member> present, Member newcomer) {
    var there = present.stream().filter(newcomer::sharesAddress).toList();
    return present.stream()
        .filter(each -> SuccessorIds.related(each.nodeId(), newcomer.nodeId()))
        .findFirst()
        .or(() -> there.size() == 1 ? Optional.of(there.getFirst()) : Optional.empty());
  }

  private static Member withState(Member member, State state) {
    return new Member(
        member.nodeId(),
        member.zone(),
        member.host(),
        member.port(),
        member.raftPeer(),
        state,
        member.url());
  }

  private static void check(Member member) {
    if (!NAME.matcher(member.nodeId()).matches()
        || !NAME.matcher(member.zone()).matches()
        || !NAME.matcher(member.raftPeer()).matches()
        || !HOST.matcher(member.host()).matches()
        || member.port() < 1
        || member.port() > PORT_MAX
        || member.url().length() > URL_CHARS_MAX) {
      throw new StoreException(Failure.INVALID_REQUEST, "The node's description is not valid.");
    }
  }

  /** False when there is no such node. */
  static Decision<Boolean> leave(IndexView view, String nodeId) {
    var present = find(view, nodeId);
    if (present.isEmpty() || present.get().state() == State.LEAVING) {
      return Decision.unchanged(present.isPresent());
    }
    GroupDecisions.requireNotChosen(view, nodeId);
    var row = MemberCodec.encode(withState(present.get(), State.LEAVING));
    return new Decision<>(new RowChanges().put(RowKeys.member(nodeId), row), true);
  }

  /** Takes {@link #leave} back; false when there is no such node. */
  static Decision<Boolean> stay(IndexView view, String nodeId) {
    var present = find(view, nodeId);
    if (present.isEmpty() || present.get().state() != State.LEAVING) {
      return Decision.unchanged(present.isPresent());
    }
    var row = MemberCodec.encode(withState(present.get(), State.ACTIVE));
    return new Decision<>(new RowChanges().put(RowKeys.member(nodeId), row), true);
  }

  /**
   * False when there is no such node, or it stays.
   *
   * @param ifLeaving whether it stays unless it is leaving: after {@link #stay} it gets data again
   */
  static Decision<Boolean> remove(IndexView view, String nodeId, boolean ifLeaving) {
    var present = find(view, nodeId).filter(node -> !ifLeaving || node.state() == State.LEAVING);
    if (present.isEmpty()) {
      return Decision.unchanged(false);
    }
    if (ifLeaving) {
      GroupDecisions.requireDispensable(view, nodeId);
    }
    var changes = new RowChanges().delete(RowKeys.member(nodeId));
    var others = without(all(view), present.get());
    dropFoundership(view, changes, present.get(), others);
    GroupDecisions.follow(view, changes, others);
    return new Decision<>(changes, true);
  }
}
